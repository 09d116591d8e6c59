#include "watch/system/vital_signs.h"

#include <ctime>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "watch/system/ip_address.h"
#include "watch/system/server_socket.h"

namespace plan::watch {

std::chrono::nanoseconds cpu_time_of(int pid) {
  clockid_t clock{};
  timespec used{};
  if (pid == 0 || ::clock_getcpuclockid(pid, &clock) != 0 || ::clock_gettime(clock, &used) != 0) return {};
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

bool ClientTraffic::has_replied(int pid, int port) {
  const auto known = std::exchange(clients_, {});
  const auto since = std::exchange(sampled_, std::chrono::steady_clock::now());
  bool replied = false;
  const auto error = copy_sockets(pid, [&](Descriptor socket) {
    tcp_info info{};
    socklen_t size = sizeof info;
    if (local_end(socket.get()).port != port || ::getsockopt(socket.get(), IPPROTO_TCP, TCP_INFO, &info, &size) != 0 ||
        info.tcpi_state != TCP_ESTABLISHED) {
      return;
    }
    const SocketEnd peer = remote_end(socket.get());
    const auto client = clients_.emplace(peer.address, peer.port).first;
    // The kernel counts in ticks, and a login takes a moment.
    constexpr std::chrono::milliseconds kMargin{100};
    const auto sent = sampled_ - std::chrono::milliseconds(info.tcpi_last_data_sent);
    replied |= known.contains(*client) && sent > since + kMargin;
  });
  if (error)
    failure_.say(Level::warning, "cannot see whether the silent server answers its clients: " + error.message());
  return replied;
}

}  // namespace plan::watch
