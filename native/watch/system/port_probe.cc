#include "watch/system/port_probe.h"

#include <cerrno>
#include <memory>

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

// A firewall's refusal is an ICMP message in the error queue.
PortState probe_address(const addrinfo& peer, std::chrono::milliseconds timeout) {
  const Descriptor socket(::socket(peer.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid()) return PortState::silent;
  const int on = 1;
  const bool ipv6 = peer.ai_family == AF_INET6;
  ::setsockopt(socket.get(), ipv6 ? SOL_IPV6 : SOL_IP, ipv6 ? IPV6_RECVERR : IP_RECVERR, &on, sizeof on);
  if (::connect(socket.get(), peer.ai_addr, peer.ai_addrlen) != 0 && errno != EINPROGRESS) return PortState::silent;
  pollfd connected{socket.get(), POLLOUT, 0};
  if (::poll(&connected, 1, static_cast<int>(timeout.count())) != 1) return PortState::silent;
  int error = 0;
  socklen_t size = sizeof error;
  if (::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) != 0) return PortState::silent;
  if (error == 0) return PortState::open;
  msghdr icmp{};
  const bool refused = error == ECONNREFUSED && ::recvmsg(socket.get(), &icmp, MSG_ERRQUEUE) < 0;
  return refused ? PortState::closed : PortState::silent;
}

}  // namespace

PortState probe_port(const std::string& host, const std::string& port, std::chrono::milliseconds timeout) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), port.c_str(), &hints, &found) != 0) return PortState::silent;
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(found, &::freeaddrinfo);
  for (const addrinfo* peer = found; peer != nullptr; peer = peer->ai_next) {
    if (const PortState state = probe_address(*peer, timeout); state != PortState::silent) return state;
  }
  return PortState::silent;
}

}  // namespace plan::watch
