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
  const Descriptor session(::accept(listener.get(), generic, &size));
  pollfd readable{session.get(), POLLIN, 0};
  ASSERT_EQ(::write(client.get(), "BEGIN", 5), 5);
  ASSERT_EQ(::poll(&readable, 1, 30'000), 1);
  {
    const ClientSockets sockets(::getpid(), {"127.0.0.1"});
    ASSERT_EQ(sockets.failure(), "");
    sockets.hold("127.0.0.1:" + std::to_string(ntohs(address.sin_port)));
    EXPECT_EQ(::poll(&readable, 1, 0), 0);
  }
  EXPECT_EQ(::poll(&readable, 1, 0), 1);
}

}  // namespace
}  // namespace plan::watch
