#include "watch/system/child_call.h"

#include <csignal>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

TEST(ChildCall, ReturnsTheErrorOfTheCall) {
  EXPECT_FALSE(call_in_child([] { return ::access("/", F_OK) == 0; }));
  EXPECT_EQ(call_in_child([] { return ::access("/dev/null/file", F_OK) == 0; }), std::errc::not_a_directory);
}

TEST(ChildCall, HoldsNoDescriptorOfTheWatcher) {
  const Descriptor own(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  ASSERT_TRUE(own.valid());
  EXPECT_EQ(call_in_child([&] { return ::fcntl(own.get(), F_GETFD) >= 0; }), std::errc::bad_file_descriptor);
}

TEST(ChildCall, DoesNotTakeAKilledChildForASuccess) {
  EXPECT_EQ(call_in_child([] { return ::kill(::getpid(), SIGKILL) == 0; }), std::errc::interrupted);
}

}  // namespace
}  // namespace plan::watch
