#include "watch/system/keepalive.h"

#include <cerrno>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "base/descriptor.h"
#include "watch/system/ip_address.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

constexpr int kIdleSeconds = 10;

struct Keepalive {
  int interval_seconds;
  int probes;
};
constexpr Keepalive kOfTransfers{10, 5};
constexpr Keepalive kOfClients{5, 3};

// Setting the idle time again would send a probe at once, and so shorten the time.
bool enable_on(int socket, Keepalive keepalive) {
  int idle = 0;
  socklen_t size = sizeof idle;
  if (::getsockopt(socket, IPPROTO_TCP, TCP_KEEPIDLE, &idle, &size) != 0) return false;
  const auto set = [socket](int level, int name, int value) {
    return ::setsockopt(socket, level, name, &value, sizeof value) == 0;
  };
  return set(SOL_SOCKET, SO_KEEPALIVE, 1) && set(IPPROTO_TCP, TCP_KEEPINTVL, keepalive.interval_seconds) &&
         set(IPPROTO_TCP, TCP_KEEPCNT, keepalive.probes) &&
         (idle == kIdleSeconds || set(IPPROTO_TCP, TCP_KEEPIDLE, kIdleSeconds));
}

// Linux sends no keepalives while it retransmits, which it does for a quarter of an hour. TCP_USER_TIMEOUT would also
// end a client that only reads slowly.
bool retransmits_in_vain(int socket) {
  constexpr int kRetransmissions = 6;  // 12 seconds at least
  constexpr unsigned kSilentMilliseconds = 20'000;
  tcp_info info{};
  socklen_t size = sizeof info;
  return ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) == 0 && info.tcpi_retransmits >= kRetransmissions &&
         info.tcpi_last_ack_recv >= kSilentMilliseconds;
}

// `change` returns false, with errno, if it fails.
std::error_code change_sockets(int pid, const std::function<bool(int socket)>& change) {
  std::error_code refused;
  const auto uncopied = copy_sockets(pid, [&](Descriptor socket) {
    if (!change(socket.get())) refused = {errno, std::generic_category()};
  });
  return uncopied ? uncopied : refused;
}

}  // namespace

std::error_code enable_keepalives(int pid, const std::set<int>& ports) {
  return change_sockets(pid, [&](int socket) {
    const bool matches = ports.contains(local_end(socket).port) || ports.contains(remote_end(socket).port);
    return !matches || enable_on(socket, kOfTransfers);
  });
}

std::error_code expire_lost_clients(int pid, int port, const std::set<std::string>& addresses) {
  return change_sockets(pid, [&](int socket) {
    if (local_end(socket).port != port || !addresses.contains(remote_end(socket).address)) return true;
    return retransmits_in_vain(socket) ? ::shutdown(socket, SHUT_RDWR) == 0 : enable_on(socket, kOfClients);
  });
}

}  // namespace plan::watch
