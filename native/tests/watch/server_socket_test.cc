#include "watch/system/server_socket.h"

#include <cstring>
#include <filesystem>

#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/descriptor.h"
#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

class ServerSocketTest : public testing::Test {
 protected:
  // Bound by this process under the path as it is given.
  static Descriptor bound(const std::string& path) {
    Descriptor made(::socket(AF_UNIX, SOCK_STREAM, 0));
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    path.copy(static_cast<char*>(address.sun_path), sizeof address.sun_path - 1);
    EXPECT_EQ(::bind(made.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address), 0) << std::strerror(errno);
    return made;
  }

  orchestrator::TemporaryDirectory directory_;
};

TEST_F(ServerSocketTest, IsTheOneOnWhichTheProcessListens) {
  const std::string path = directory_.file("my sql.sock");
  const Descriptor silent = bound(directory_.file("other.sock"));
  const Descriptor socket = bound(path);
  EXPECT_EQ(server_socket(::getpid()), std::nullopt);
  ASSERT_EQ(::listen(socket.get(), 1), 0);
  EXPECT_EQ(server_socket(::getpid()), path);
}

TEST_F(ServerSocketTest, MayBeNamedFromTheDirectoryOfTheServer) {
  const auto before = std::filesystem::current_path();
  std::filesystem::current_path(directory_.path());
  const Descriptor socket = bound("mysqld.sock");
  ASSERT_EQ(::listen(socket.get(), 1), 0);
  EXPECT_EQ(server_socket(::getpid()), std::filesystem::canonical(directory_.path()) / "mysqld.sock");
  std::filesystem::current_path(before);
}

TEST_F(ServerSocketTest, IsNoneOfAnotherProcess) {
  const Descriptor socket = bound(directory_.file("server.sock"));
  ASSERT_EQ(::listen(socket.get(), 1), 0);
  EXPECT_EQ(server_socket(::getppid()), std::nullopt);
  EXPECT_EQ(server_socket(0), std::nullopt);
}

}  // namespace
}  // namespace plan::watch
