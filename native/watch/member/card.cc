#include "watch/member/card.h"

#include <algorithm>
#include <cstdint>

#include "protocol/exchange.h"
#include "protocol/fields.h"

namespace plan::watch {
namespace {

using protocol::Fields;

constexpr std::size_t kMaxArguments = 100;
constexpr std::size_t kMaxStandbys = 1000;
constexpr int kMaxSecurityLevel = 5;
constexpr std::uint64_t kLeastInterval = 60;   // seconds; a runinterval of 0 is an agent that runs all the time
constexpr std::uint64_t kLongestInterval = 86'400;

bool is_null(const Fields& fields, std::string_view name) {
  const auto* found = fields.find(name);
  return found == nullptr || found->is_null();
}

transport::TlsSettings read_tls(Fields& card) {
  const auto* found = card.find("tls");
  if (card.object("tls") == nullptr) return {};
  Fields tls(*found, "tls");
  transport::TlsSettings read{.certificate = tls.text("certificate"), .private_key = tls.text("private_key"),
                              .ca = tls.text("ca"), .crl = is_null(tls, "crl") ? "" : tls.text("crl")};
  const auto* leaf = tls.find("leaf");
  if (leaf != nullptr && leaf->is_bool() && leaf->get_bool()) read.revocation = transport::Revocation::leaf;
  if (!is_null(tls, "password")) read.password = tls.text("password");
  if (!is_null(tls, "security_level")) {
    read.security_level = static_cast<int>(std::min<std::uint64_t>(tls.number("security_level"), kMaxSecurityLevel));
  }
  if (tls.error()) card.fail(*tls.error());
  return read;
}

std::optional<transport::Proxy> read_proxy(Fields& card) {
  if (is_null(card, "proxy")) return std::nullopt;
  Fields proxy(*card.find("proxy"), "proxy");
  const std::uint64_t port = proxy.number("port");
  if (port == 0 || port > UINT16_MAX) proxy.fail("port", "is not a TCP port");
  transport::Proxy read{.host = proxy.text("host"), .port = static_cast<std::uint16_t>(port)};
  if (!is_null(proxy, "user")) read.user = proxy.optional_text("user");
  if (!is_null(proxy, "password")) read.password = proxy.optional_text("password");
  if (proxy.error()) card.fail(*proxy.error());
  return read;
}

transport::Failover read_failover(Fields& card) {
  if (is_null(card, "failover")) return {};
  Fields failover(*card.find("failover"), "failover");
  const auto* declared = failover.find("declared");
  transport::Failover read{.store_file = failover.text("store_file", 4096),
                           .declared = declared != nullptr && *declared == true};
  const auto* standbys = failover.list("standbys", kMaxStandbys);
  for (std::size_t i = 0; standbys != nullptr && i < standbys->size(); ++i) {
    Fields standby((*standbys)[i], "failover.standbys");
    read.standbys.push_back({standby.text("url"), read_proxy(standby)});
    if (standby.error()) failover.fail(*standby.error());
  }
  if (failover.error()) card.fail(*failover.error());
  return read;
}

Agent read_agent(Fields& card) {
  const auto* found = card.find("agent");
  if (card.object("agent") == nullptr) return {};
  Fields agent(*found, "agent");
  Agent read{.run_lock = agent.text("run_lock", 4096), .disabled_lock = agent.text("disabled_lock", 4096)};
  if (!is_null(agent, "catalog")) read.catalog = agent.text("catalog", 4096);
  if (!is_null(agent, "last_run")) read.last_run = agent.text("last_run", 4096);
  const auto* command = agent.list("command", kMaxArguments);
  for (std::size_t i = 0; command != nullptr && i < command->size(); ++i) {
    const auto& word = (*command)[i];
    if (!word.is_string()) agent.fail("command", "expected strings, found " + std::string(protocol::kind_of(word)));
    else read.command.emplace_back(word.get_string());
  }
  if (command != nullptr && (read.command.empty() || !read.command.front().starts_with('/'))) {
    agent.fail("command", "expected the path of a program first");
  }
  read.interval = std::chrono::seconds(std::clamp(agent.number("interval"), kLeastInterval, kLongestInterval));
  const auto* can_wait = agent.find("daemon_can_wait");
  read.daemon_can_wait = can_wait != nullptr && *can_wait == true;
  if (agent.error()) card.fail(*agent.error());
  return read;
}

}  // namespace

Result<Card> read_card(std::string_view text) {
  const auto json = protocol::read_body(text);
  if (!json) return json.error();
  Fields fields(*json, "");
  Card card{.process = fields.identity("process"), .cluster = fields.text("cluster"), .service = fields.text("service"),
            .orchestrator = fields.text("orchestrator"), .tls = read_tls(fields), .proxy = read_proxy(fields),
            .failover = read_failover(fields), .agent = read_agent(fields)};
  if (fields.error()) return *fields.error();
  return card;
}

}  // namespace plan::watch
