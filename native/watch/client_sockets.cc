#include "watch/client_sockets.h"

#include <cerrno>
#include <system_error>

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include "watch/ip_address.h"
#include "watch/server_socket.h"

namespace plan::watch {

ClientSockets::ClientSockets(int pid, const std::set<std::string>& peers) {
  const Descriptor process(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)));
  for (const auto& [inode, number] : sockets_of(pid)) {
    Descriptor socket(static_cast<int>(::syscall(SYS_pidfd_getfd, process.get(), number, 0)));
    if (!socket.valid() && (errno != EBADF || !process.valid())) {
      failure_ = std::generic_category().message(errno);
      return;
    }
    sockaddr_in6 peer{};  // the port is at the same place in both families
    socklen_t size = sizeof peer;
    if (::getpeername(socket.get(), reinterpret_cast<sockaddr*>(&peer), &size) != 0) continue;
    const std::string address = address_text(reinterpret_cast<const sockaddr&>(peer));
    if (peers.contains(address))
      sockets_.emplace(address + ":" + std::to_string(ntohs(peer.sin6_port)), std::move(socket));
  }
}

ClientSockets::~ClientSockets() {
  for (const auto& [peer, socket] : sockets_) release(peer);
}

void ClientSockets::hold(const std::string& peer) const { set_mark(peer, 1 << 20); }
void ClientSockets::release(const std::string& peer) const { set_mark(peer, 1); }

void ClientSockets::set_mark(const std::string& peer, int bytes) const {
  const auto found = sockets_.find(peer);
  if (found != sockets_.end()) ::setsockopt(found->second.get(), SOL_SOCKET, SO_RCVLOWAT, &bytes, sizeof bytes);
}

}  // namespace plan::watch
