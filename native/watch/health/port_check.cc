#include "watch/health/port_check.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <thread>

#include "base/files.h"
#include "transport/plain_http.h"
#include "watch/sql/client_probe.h"
#include "watch/system/log.h"

namespace plan::watch {
namespace {

constexpr std::size_t kMaxKnocks = 8;
constexpr std::chrono::milliseconds kKnockRequestTime{500};
constexpr std::chrono::seconds kPortCheckPause{2};
constexpr const char* kHealthPortFile = "/health-port";

std::map<std::string, std::string> last_values(const std::vector<std::string>& options) {
  std::map<std::string, std::string> values;
  for (const std::string& option : options) {
    const auto equals = option.find('=');
    if (equals == std::string::npos) continue;
    std::string name = option.substr(0, equals);
    std::ranges::replace(name, '_', '-');
    values[name.starts_with("--loose-") ? "--" + name.substr(std::string_view("--loose-").size()) : name] =
        option.substr(equals + 1);
  }
  return values;
}

bool has_port(const std::string& address) {
  const std::string host = without_port(address);
  return address != host && address != "[" + host + "]";
}

bool moves_ist_port(const std::string& name, const std::string& value) {
  if (name.starts_with("--wsrep-provider-ist") || name.starts_with("--wsrep-provider-base")) return true;
  const auto has = [&](const char* part) { return value.find(part) != std::string::npos; };
  return name == "--wsrep-provider-options" && (has("ist.recv_") || has("base_host") || has("base_port"));
}

}  // namespace

Availability Knocker::answer(const std::optional<Seen>& server, const std::string& peer, std::string_view address) {
  if (!server || server->answer.cluster_status != "Primary") return {false, "This member is no donor."};
  if (peer != address) return {false, "The request has come from another address."};
  if (connections_.size() == kMaxKnocks) connections_.pop_front();
  if (!connections_.emplace_back(knock(peer, port_)).valid()) return {false, "This member cannot connect."};
  return {.available = true, .text = "This member connects.", .state = "knocks"};
}

std::optional<JoinerAddresses> joiner_addresses(const std::vector<std::string>& options) {
  auto values = last_values(options);
  const std::string own = values["--wsrep-node-address"];
  const auto moves = [](const auto& one) { return moves_ist_port(one.first, one.second); };
  if (own.empty() || has_port(own) || std::ranges::any_of(values, moves)) return std::nullopt;
  const std::string url = values["--wsrep-cluster-address"];
  constexpr std::string_view kScheme = "gcomm://";
  if (!url.starts_with(kScheme)) return std::nullopt;
  JoinerAddresses found{without_port(own), {}};
  std::istringstream list(url.substr(0, url.find('?')).substr(kScheme.size()));
  for (std::string peer; std::getline(list >> std::ws, peer, ',');) {
    if (without_port(peer) != found.own) found.peers.push_back(without_port(peer));
  }
  return found;
}

// A watcher of 0.8.0 answers any path, but without that header.
bool is_ist_port_closed(const JoinerAddresses& addresses, std::uint16_t health_port) {
  const Descriptor listener = listen_for_knocks(addresses.own, addresses.port);
  if (!listener.valid()) return false;
  bool has_tried = false;
  for (const std::string& peer : addresses.peers) {
    const std::string url = transport::http_url(peer, health_port) + std::string(kKnockPath) + addresses.own;
    if (transport::fetch_header(url, "Galera-State", kKnockRequestTime) != "knocks") continue;
    if (await_knock(listener, kKnockTime)) return false;
    has_tried = true;
  }
  return has_tried;
}

void record_health_port(const std::string& directory, std::optional<std::uint16_t> port) {
  const std::string file = directory + kHealthPortFile;
  const std::string text = port ? std::to_string(*port) : "";
  if (read_file(file).value_or("") == text) return;
  if (!write_atomically(file, text)) say(Level::warning, "cannot write " + file);
}

void await_open_port(const std::string& directory, const std::string& status,
                     const std::function<std::vector<std::string>()>& options) {
  const std::string notice = status + "/closed-port.json";
  std::error_code absent;
  std::filesystem::remove(notice, absent);
  std::uint16_t health_port = 0;
  if (!(std::ifstream(directory + kHealthPortFile) >> health_port)) return;
  Topic waiting;
  for (int failures = 1;; ++failures) {
    const auto addresses = joiner_addresses(options());
    if (!addresses || !is_ist_port_closed(*addresses, health_port)) break;
    if (failures == 1) continue;  // a packet may have been lost
    waiting.say(Level::warning,
                "no other member reaches port 4568 of " + addresses->own +
                    ", so this server would stop the writes of all. It starts when the firewall lets them through");
    std::filesystem::create_directory(status, absent);
    if (failures == 2 && !write_atomically(notice, R"({"port":4568})", {.sync = Sync::none})) {
      say(Level::warning, "cannot write " + notice);
    }
    std::this_thread::sleep_for(kPortCheckPause);
  }
  std::filesystem::remove(notice, absent);
}

}  // namespace plan::watch
