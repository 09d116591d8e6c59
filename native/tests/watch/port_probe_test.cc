#include "watch/system/port_probe.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <sys/socket.h>

#include "base/descriptor.h"
#include "watch/system/ip_address.h"

namespace plan::watch {
namespace {

TEST(PortProbe, TellsAnOpenPortFromAClosedOne) {
  const Descriptor server(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  ASSERT_EQ(::bind(server.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  const std::string port = std::to_string(local_end(server.get()).port);
  EXPECT_EQ(probe_port("127.0.0.1", port, std::chrono::seconds(5)), PortState::closed);
  ASSERT_EQ(::listen(server.get(), 1), 0);
  EXPECT_EQ(probe_port("127.0.0.1", port, std::chrono::seconds(5)), PortState::open);
}

}  // namespace
}  // namespace plan::watch
