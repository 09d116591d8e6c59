#include "watch/writer/client_sockets.h"

#include <sys/socket.h>

#include "watch/system/ip_address.h"
#include "watch/system/server_socket.h"

namespace plan::watch {

ClientSockets::ClientSockets(int pid, int port, const std::set<std::string>& peers) {
  const auto error = copy_sockets(pid, [&](Descriptor socket) {
    const SocketEnd peer = remote_end(socket.get());
    if (peers.contains(peer.address) && (port == 0 || local_end(socket.get()).port == port))
      sockets_.emplace(peer.address + ":" + std::to_string(peer.port), std::move(socket));
  });
  if (error) failure_ = error.message();
}

ClientSockets::~ClientSockets() {
  for (const auto& [peer, socket] : sockets_) release(peer);
}

void ClientSockets::hold(const std::string& peer) const { set_mark(peer, 1 << 20); }
void ClientSockets::release(const std::string& peer) const { set_mark(peer, 1); }

void ClientSockets::set_mark(const std::string& peer, int bytes) const {
  const auto matches = [&](const std::string& one) {
    return peer.ends_with(':') ? one.starts_with(peer) : one == peer;
  };
  for (auto one = sockets_.lower_bound(peer); one != sockets_.end() && matches(one->first); ++one) {
    ::setsockopt(one->second.get(), SOL_SOCKET, SO_RCVLOWAT, &bytes, sizeof bytes);
  }
}

}  // namespace plan::watch
