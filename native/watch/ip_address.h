// IP addresses as text that can be compared.
#pragma once

#include <set>
#include <string>

struct sockaddr;

namespace plan::watch {

// Without the port, and an IPv4 address as such also on an IPv6 socket
[[nodiscard]] std::string address_text(const sockaddr& address);
// Empty if the name does not resolve.
[[nodiscard]] std::set<std::string> addresses_of(const std::string& host);

}  // namespace plan::watch
