#include "watch/system/transfer_port.h"

#include <functional>
#include <memory>

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include "watch/system/ip_address.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

// Returns the socket if `prepare` succeeds with it.
Descriptor socket_for(const std::string& address, int port, const std::function<bool(int, const addrinfo&)>& prepare) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(address.c_str(), std::to_string(port).c_str(), &hints, &found) != 0) return Descriptor();
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(found, &::freeaddrinfo);
  Descriptor socket(::socket(found->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid() || !prepare(socket.get(), *found)) return Descriptor();
  return socket;
}

// getpeername() fails until a connection is established. SO_PEERNAME does not, but wants the exact size.
std::optional<std::string> connects_to(int socket, int port) {
  tcp_info info{};
  socklen_t size = sizeof info;
  if (::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) != 0 || info.tcpi_state != TCP_SYN_SENT) return {};
  union {
    sockaddr any;
    sockaddr_in v4;
    sockaddr_in6 v6;
  } peer{};
  for (socklen_t length : {socklen_t{sizeof peer.v6}, socklen_t{sizeof peer.v4}}) {
    if (::getsockopt(socket, SOL_SOCKET, SO_PEERNAME, &peer, &length) != 0) continue;
    // The port is at the same place in both.
    return ntohs(peer.v4.sin_port) == port ? std::optional(address_text(peer.any)) : std::nullopt;
  }
  return {};
}

}  // namespace

std::optional<std::string> awaited_joiner(int pid, int port) {
  std::optional<std::string> found;
  const auto error = copy_sockets(pid, [&](Descriptor socket) {
    if (!found) found = connects_to(socket.get(), port);
  });
  return error ? std::nullopt : found;
}

Descriptor knock(const std::string& address, int port) {
  return socket_for(address, port, [](int socket, const addrinfo& peer) {
    const auto limit = static_cast<unsigned>(kKnockTime.count());
    return ::setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &limit, sizeof limit) == 0 &&
           (::connect(socket, peer.ai_addr, peer.ai_addrlen) == 0 || errno == EINPROGRESS);
  });
}

Descriptor listen_for_knocks(const std::string& address, int port) {
  return socket_for(address, port, [](int socket, const addrinfo& own) {
    const int on = 1;
    return ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
           ::bind(socket, own.ai_addr, own.ai_addrlen) == 0 && ::listen(socket, SOMAXCONN) == 0;
  });
}

// The connection is not accepted. Closing the listener then resets it, which leaves the port free at once.
bool await_knock(const Descriptor& listener, std::chrono::milliseconds time) {
  pollfd one{listener.get(), POLLIN, 0};
  return ::poll(&one, 1, static_cast<int>(time.count())) == 1;
}

}  // namespace plan::watch
