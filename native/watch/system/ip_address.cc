#include "watch/system/ip_address.h"

#include <array>
#include <string_view>

#include <arpa/inet.h>
#include <netdb.h>

namespace plan::watch {
namespace {

SocketEnd read_end(int (*read)(int, sockaddr*, socklen_t*), int socket) {
  sockaddr_in6 storage{};  // the port is at the same place in both families
  socklen_t size = sizeof storage;
  auto* address = reinterpret_cast<sockaddr*>(&storage);
  if (read(socket, address, &size) != 0 || (storage.sin6_family != AF_INET && storage.sin6_family != AF_INET6))
    return {};
  return {address_text(*address), ntohs(storage.sin6_port)};
}

}  // namespace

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

std::string host_name_of(const std::string& address) {
  const addrinfo hints{};
  addrinfo* found = nullptr;
  if (::getaddrinfo(address.c_str(), nullptr, &hints, &found) != 0) return "";
  std::array<char, NI_MAXHOST> name{};
  const int error = ::getnameinfo(found->ai_addr, found->ai_addrlen, name.data(), name.size(), nullptr, 0, NI_NAMEREQD);
  ::freeaddrinfo(found);
  return error == 0 ? name.data() : "";
}

SocketEnd local_end(int socket) { return read_end(::getsockname, socket); }
SocketEnd remote_end(int socket) { return read_end(::getpeername, socket); }

}  // namespace plan::watch
