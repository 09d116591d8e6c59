// Tries a TCP port of another machine.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace plan::watch {

// `closed`: the machine itself refuses the connection. A firewall's refusal counts as `silent`.
enum class PortState : std::uint8_t { silent, closed, open };

// The state at the first address of the host that answers. The timeout applies to each address.
[[nodiscard]] PortState probe_port(const std::string& host, const std::string& port, std::chrono::milliseconds timeout);

}  // namespace plan::watch
