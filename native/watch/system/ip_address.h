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
// Empty if the address has no name.
[[nodiscard]] std::string host_name_of(const std::string& address);

// Both are empty for a socket that is not connected, or not of IP.
struct SocketEnd {
  std::string address = {};
  int port = 0;
};
[[nodiscard]] SocketEnd local_end(int socket);
[[nodiscard]] SocketEnd remote_end(int socket);

}  // namespace plan::watch
