#include "watch/system/keepalive.h"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

int socket_option(const Descriptor& socket, int level, int name) {
  int value = -1;
  socklen_t size = sizeof value;
  EXPECT_EQ(::getsockopt(socket.get(), level, name, &value, &size), 0);
  return value;
}

TEST(Keepalives, AreEnabledAtBothEndsOfTheGivenPortOnly) {
  const Descriptor listener(::socket(AF_INET, SOCK_STREAM, 0)), donor(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  auto* generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  ASSERT_EQ(::bind(listener.get(), generic, size), 0);
  ASSERT_EQ(::listen(listener.get(), 1), 0);
  ASSERT_EQ(::getsockname(listener.get(), generic, &size), 0);
  ASSERT_EQ(::connect(donor.get(), generic, size), 0);
  const Descriptor joiner(::accept(listener.get(), nullptr, nullptr));

  EXPECT_FALSE(enable_keepalives(::getpid(), {1}));
  EXPECT_EQ(socket_option(joiner, SOL_SOCKET, SO_KEEPALIVE), 0);
  EXPECT_FALSE(enable_keepalives(::getpid(), {ntohs(address.sin_port)}));
  for (const auto* end : {&donor, &joiner}) {
    EXPECT_EQ(socket_option(*end, SOL_SOCKET, SO_KEEPALIVE), 1);
    EXPECT_EQ(socket_option(*end, IPPROTO_TCP, TCP_KEEPIDLE), 10);
  }
}

}  // namespace
}  // namespace plan::watch
