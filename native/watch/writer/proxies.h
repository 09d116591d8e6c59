// What each galera::haproxy reports of itself in the query of its health checks (templates/haproxy.cfg.epp).
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "watch/member/seen.h"

namespace plan::watch {

struct ProxyCheck {
  std::string name;
  std::string member = {};  // its name for this member
  std::string route = {};   // its name for the member that gets new clients; empty: none
  bool reaches = true;      // this member's client port
  bool falls_back = false;  // no watcher confirms the route
  bool removed = false;     // this is its last request
  bool full = false;        // one of its ports takes no more clients
};

// Nothing for the check of any other load balancer.
[[nodiscard]] std::optional<ProxyCheck> parse_proxy_check(std::string_view query);

// Of the proxies that check this member now
struct ProxyView {
  std::set<std::string> addresses = {};
  bool all_have_route = false;
  bool route_here = false;
  bool route_elsewhere = false;
  bool cut_off = false;       // none of them reaches this member's client port
  std::size_t reaching = 0;   // how many do
  bool some_missing = false;  // one of them does not, or another proxy has fallen silent

  [[nodiscard]] bool any() const { return !addresses.empty(); }
};

class Proxies {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr std::size_t kMaxProxies = 256;       // for one more, the one that has been silent longest is dropped
  static constexpr std::chrono::seconds kRecent{5};     // of a check
  static constexpr std::chrono::seconds kTolerance{8};  // a shorter fault is a handover or a restart
  static constexpr std::chrono::seconds kUntilFull{3};
  static constexpr std::chrono::hours kMemory{24};

  void record(const std::string& address, const ProxyCheck& check, Time now);
  [[nodiscard]] ProxyView view(Time now) const;
  [[nodiscard]] ProxyReports report(Time now) const;
  // Also of the silent ones
  [[nodiscard]] std::set<std::string> addresses(Time now) const;

 private:
  struct Proxy {
    std::string address;
    ProxyCheck check;
    Time checked, reached, routed, confirmed, had_room;  // when each was last true
  };

  std::map<std::string, Proxy> proxies_;
};

}  // namespace plan::watch
