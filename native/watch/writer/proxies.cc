#include "watch/writer/proxies.h"

#include <algorithm>

#include "base/percent.h"

namespace plan::watch {
namespace {

// HAProxy writes "-" for a variable without a value.
std::string query_value(const Query& query, const std::string& name) {
  constexpr std::size_t kMaxLength = 128;
  const auto found = query.find(name);
  if (found == query.end() || found->second == "-") return "";
  return printable(found->second.substr(0, std::min(found->second.find_first_of("\"\\"), kMaxLength)));
}

}  // namespace

std::optional<ProxyCheck> parse_proxy_check(std::string_view text) {
  const Query query = parse_query(text).value_or(Query());
  ProxyCheck check{query_value(query, "proxy")};
  if (check.name.empty()) return std::nullopt;
  check.member = query_value(query, "member");
  check.route = query_value(query, "route");
  check.reaches = query_value(query, "reaches") != "0";
  check.falls_back = query_value(query, "confirmed") == "0";
  check.removed = query_value(query, "removed") == "1";
  check.full = query_value(query, "free") == "0" || query_value(query, "read_free") == "0";
  return check;
}

void Proxies::record(const std::string& address, const ProxyCheck& check, Time now) {
  if (check.removed) {
    std::erase_if(proxies_, [&](const auto& one) { return one.first == check.name && one.second.address == address; });
    return;
  }
  if (proxies_.size() >= kMaxProxies && !proxies_.contains(check.name)) {
    proxies_.erase(std::ranges::min_element(proxies_, {}, [](const auto& one) { return one.second.checked; }));
  }
  Proxy& proxy = proxies_.try_emplace(check.name, Proxy{address, check, now, now, now, now, now}).first->second;
  proxy.address = address;
  proxy.check = check;
  proxy.checked = now;
  if (check.reaches) proxy.reached = now;
  if (!check.route.empty()) proxy.routed = now;
  if (!check.falls_back) proxy.confirmed = now;
  if (!check.full) proxy.had_room = now;
}

ProxyView Proxies::view(Time now) const {
  ProxyView all{.all_have_route = true};
  for (const auto& [name, proxy] : proxies_) {
    const bool is_recent = now <= proxy.checked + kRecent;
    all.some_missing |= is_recent ? !proxy.check.reaches : now <= proxy.checked + kMemory;
    if (!is_recent) continue;
    all.addresses.insert(proxy.address);
    if (proxy.check.reaches) ++all.reaching;
    if (proxy.check.route.empty()) {
      all.all_have_route = false;
    } else {
      (proxy.check.route == proxy.check.member ? all.route_here : all.route_elsewhere) = true;
    }
  }
  all.cut_off = all.reaching == 0;
  return all.any() ? all : ProxyView{};
}

ProxyReports Proxies::report(Time now) const {
  ProxyReports all;
  const auto lapsed = [now](Time last) { return now > last + kTolerance; };
  for (const auto& [name, proxy] : proxies_) {
    if (now > proxy.checked + kMemory) continue;
    const char* state = "writer";
    if (lapsed(proxy.confirmed)) state = "fallback";
    if (lapsed(proxy.routed)) state = "no_writer";
    if (lapsed(proxy.checked)) state = "silent";
    all[name] = {state, proxy.checked <= proxy.reached + kTolerance,
                 !lapsed(proxy.checked) && proxy.checked > proxy.had_room + kUntilFull};
  }
  return all;
}

std::set<std::string> Proxies::addresses(Time now) const {
  std::set<std::string> all;
  for (const auto& [name, proxy] : proxies_) {
    if (now <= proxy.checked + kMemory) all.insert(proxy.address);
  }
  return all;
}

}  // namespace plan::watch
