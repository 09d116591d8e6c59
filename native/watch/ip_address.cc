#include "watch/ip_address.h"

#include <array>
#include <string_view>

#include <arpa/inet.h>
#include <netdb.h>

namespace plan::watch {

std::string address_text(const sockaddr& address) {
  constexpr std::string_view kMapped = "::ffff:";
  const void* host = &reinterpret_cast<const sockaddr_in&>(address).sin_addr;
  if (address.sa_family == AF_INET6) host = &reinterpret_cast<const sockaddr_in6&>(address).sin6_addr;
  std::array<char, INET6_ADDRSTRLEN> buffer{};
  ::inet_ntop(address.sa_family, host, buffer.data(), buffer.size());
  const std::string_view text = buffer.data();
  return std::string(text.starts_with(kMapped) ? text.substr(kMapped.size()) : text);
}

std::set<std::string> addresses_of(const std::string& host) {
  const addrinfo hints{};
  addrinfo* found = nullptr;
  std::set<std::string> all;
  if (::getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0) return all;
  for (const addrinfo* one = found; one != nullptr; one = one->ai_next) all.insert(address_text(*one->ai_addr));
  ::freeaddrinfo(found);
  return all;
}

}  // namespace plan::watch
