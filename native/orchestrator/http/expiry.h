// When a certificate or a revocation list expires, and from when on operators are warned.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace plan::orchestrator::http {

struct Expiry {
  enum class Kind : std::uint8_t { orchestrator, ca, crl, member };

  Kind kind = Kind::orchestrator;
  std::string name;  // the subject; the issuer of a revocation list; the certname of a member
  std::chrono::sys_seconds begin;
  std::chrono::sys_seconds end;
};

// By certname, as of each peer's last handshake.
using PeerExpiries = std::map<std::string, Expiry, std::less<>>;

// Four weeks before the end, because Puppet's automatic renewal comes 30 days before it. At most a quarter of the
// lifetime, so that what is issued for a few days does not warn all the time. Agents have the same rule
// (lib/puppet_x/plan/agent/expiry.rb).
[[nodiscard]] std::chrono::sys_seconds renewal_due(const Expiry& expiry);

// What expires when, and what to do.
[[nodiscard]] std::string expiry_warning(const Expiry& expiry, std::chrono::sys_seconds now);

[[nodiscard]] std::string_view label_of(Expiry::Kind kind);
[[nodiscard]] std::string utc_text(std::chrono::sys_seconds time);

}  // namespace plan::orchestrator::http
