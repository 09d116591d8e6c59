#include "watch/system/process_state.h"

#include <csignal>
#include <fstream>

#include <gtest/gtest.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace plan::watch {
namespace {

TEST(ProcessState, AFrozenProcessHasNotEndedAndAKilledOneHas) {
  const pid_t pid = ::fork();
  if (pid == 0) {
    ::prctl(PR_SET_NAME, ") 4 4 4\n4 4 4 4");
    ::raise(SIGSTOP);
    ::_exit(0);
  }
  const std::string process = "/proc/" + std::to_string(pid);
  siginfo_t change{};
  ASSERT_EQ(::waitid(P_PID, static_cast<id_t>(pid), &change, WSTOPPED), 0);
  EXPECT_FALSE(has_ended(process));
  ::kill(pid, SIGKILL);
  ASSERT_EQ(::waitid(P_PID, static_cast<id_t>(pid), &change, WEXITED | WNOWAIT), 0);
  EXPECT_TRUE(has_ended(process)) << "before its parent has collected it";
  ::waitpid(pid, nullptr, 0);
  EXPECT_TRUE(has_ended(process));
}

TEST(ProcessState, ACoreDumpIsAnEndAndUnreadableFilesAreNone) {
  const std::filesystem::path fake = testing::TempDir() + "process-" + std::to_string(::getpid());
  std::filesystem::create_directory(fake);
  EXPECT_FALSE(has_ended(fake));
  std::ofstream(fake / "status") << "Name:\tmariadbd\nCoreDumping:\t0\n";
  EXPECT_FALSE(has_ended(fake));
  std::ofstream(fake / "status") << "Name:\tmariadbd\nCoreDumping:\t1\n";
  EXPECT_TRUE(has_ended(fake));
  std::filesystem::remove_all(fake);
}

}  // namespace
}  // namespace plan::watch
