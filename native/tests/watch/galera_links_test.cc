#include "watch/system/galera_links.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <gtest/gtest.h>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

// The connection that nobody accepts is like one to a frozen server.
TEST(GaleraLinks, AreOnlyTheConnectionsThatHaveReceivedData) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  const Descriptor listener(::socket(AF_INET, SOCK_STREAM, 0));
  const Descriptor own(::socket(AF_INET, SOCK_STREAM, 0));
  ASSERT_EQ(::bind(listener.get(), generic, size), 0);
  ASSERT_EQ(::listen(listener.get(), 1), 0);
  ASSERT_EQ(::getsockname(listener.get(), generic, &size), 0);
  ASSERT_EQ(::connect(own.get(), generic, size), 0);
  GaleraLinks links(ntohs(address.sin_port));
  EXPECT_EQ(links.read(::getpid(), 1).value().size(), 0U);

  const Descriptor peer(::accept(listener.get(), nullptr, nullptr));
  ASSERT_EQ(::write(peer.get(), "x", 1), 1);
  pollfd arrival{own.get(), POLLIN, 0};
  ASSERT_EQ(::poll(&arrival, 1, 10'000), 1);
  EXPECT_EQ(links.read(::getpid(), 0).value().size(), 0U);
  EXPECT_EQ(links.read(::getpid(), 1).value().size(), 1U);
  EXPECT_EQ(links.read(::getpid(), 0).value().at(0).address, "127.0.0.1");
}

}  // namespace
}  // namespace plan::watch
