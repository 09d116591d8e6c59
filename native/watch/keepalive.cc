#include "watch/keepalive.h"

#include <cerrno>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "watch/descriptor.h"
#include "watch/server_socket.h"

namespace plan::watch {
namespace {

// A peer that has rebooted answers the first probe with a reset. One that stays away is given up after a minute.
constexpr int kKeepaliveSeconds = 10;
constexpr int kKeepaliveProbes = 5;

// `end` is getsockname or getpeername. Returns 0 for a socket without a port.
int port_at(int (*end)(int, sockaddr*, socklen_t*), int socket) {
  sockaddr_in6 address{};  // the port is at the same place in both families
  socklen_t size = sizeof address;
  if (end(socket, reinterpret_cast<sockaddr*>(&address), &size) != 0) return 0;
  return address.sin6_family == AF_INET || address.sin6_family == AF_INET6 ? ntohs(address.sin6_port) : 0;
}

// Setting the idle time again would send a probe at once, and so shorten the minute.
bool enable_on(int socket) {
  int idle = 0;
  socklen_t size = sizeof idle;
  if (::getsockopt(socket, IPPROTO_TCP, TCP_KEEPIDLE, &idle, &size) != 0) return false;
  const auto set = [socket](int level, int name, int value) {
    return ::setsockopt(socket, level, name, &value, sizeof value) == 0;
  };
  return set(SOL_SOCKET, SO_KEEPALIVE, 1) && set(IPPROTO_TCP, TCP_KEEPINTVL, kKeepaliveSeconds) &&
         set(IPPROTO_TCP, TCP_KEEPCNT, kKeepaliveProbes) &&
         (idle == kKeepaliveSeconds || set(IPPROTO_TCP, TCP_KEEPIDLE, kKeepaliveSeconds));
}

}  // namespace

std::error_code enable_keepalives(int pid, const std::set<int>& ports) {
  std::error_code refused;
  const auto uncopied = copy_sockets(pid, [&](Descriptor socket) {
    const bool matches =
        ports.contains(port_at(::getsockname, socket.get())) || ports.contains(port_at(::getpeername, socket.get()));
    if (matches && !enable_on(socket.get())) refused = {errno, std::generic_category()};
  });
  return uncopied ? uncopied : refused;
}

}  // namespace plan::watch
