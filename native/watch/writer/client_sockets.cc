#include "watch/writer/client_sockets.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include "watch/ip_address.h"
#include "watch/server_socket.h"

namespace plan::watch {

ClientSockets::ClientSockets(int pid, const std::set<std::string>& peers) {
  const auto error = copy_sockets(pid, [&](Descriptor socket) {
    sockaddr_in6 peer{};  // the port is at the same place in both families
    socklen_t size = sizeof peer;
    if (::getpeername(socket.get(), reinterpret_cast<sockaddr*>(&peer), &size) != 0) return;
    const std::string address = address_text(reinterpret_cast<const sockaddr&>(peer));
    if (peers.contains(address))
      sockets_.emplace(address + ":" + std::to_string(ntohs(peer.sin6_port)), std::move(socket));
  });
  if (error) failure_ = error.message();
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
