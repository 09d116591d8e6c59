#include "watch/writer/client_sockets.h"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

namespace plan::watch {
namespace {

TEST(ClientSockets, HideAStatementFromTheServerUntilTheyAreReleased) {
  const Descriptor listener(::socket(AF_INET, SOCK_STREAM, 0)), client(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  auto* generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  ASSERT_EQ(::bind(listener.get(), generic, size), 0);
  ASSERT_EQ(::listen(listener.get(), 1), 0);
  ASSERT_EQ(::getsockname(listener.get(), generic, &size), 0);
  ASSERT_EQ(::connect(client.get(), generic, size), 0);
  const int port = ntohs(address.sin_port);
  const Descriptor session(::accept(listener.get(), generic, &size));
  pollfd readable{session.get(), POLLIN, 0};
  ASSERT_EQ(::write(client.get(), "BEGIN", 5), 5);
  ASSERT_EQ(::poll(&readable, 1, 30'000), 1);
  const auto is_held = [&](int server_port, const std::string& peer) {
    const ClientSockets sockets(::getpid(), server_port, {"127.0.0.1"});
    EXPECT_EQ(sockets.failure(), "");
    sockets.hold(peer);
    return ::poll(&readable, 1, 0) == 0;
  };
  const std::string peer = "127.0.0.1:" + std::to_string(ntohs(address.sin_port));
  EXPECT_TRUE(is_held(port, peer));
  EXPECT_FALSE(is_held(port, peer.substr(0, peer.size() - 1)));
  EXPECT_FALSE(is_held(3306, "127.0.0.1:"));  // as Galera's own connection with a member that has a proxy
  EXPECT_TRUE(is_held(port, "127.0.0.1:"));
  EXPECT_EQ(::poll(&readable, 1, 0), 1);
}

}  // namespace
}  // namespace plan::watch
