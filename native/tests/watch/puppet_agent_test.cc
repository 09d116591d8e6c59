#include "watch/runs/puppet_agent.h"

#include <filesystem>
#include <fstream>

#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

// A process whose command line is like that of an agent run.
class Process {
 public:
  explicit Process(const char* name) : pid_(::fork()) {
    if (pid_ == 0) {
      ::execl("/bin/sleep", name, "60", nullptr);
      ::_exit(1);
    }
    const std::string line = "/proc/" + std::to_string(pid_) + "/cmdline";
    std::string found;
    while (found.find(name) == std::string::npos) std::getline(std::ifstream(line), found);   // until it was executed
  }
  ~Process() { stop(); }
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  void stop() {
    if (pid_ <= 0) return;
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
    pid_ = 0;
  }
  [[nodiscard]] pid_t pid() const { return pid_; }

 private:
  pid_t pid_;
};

class PuppetAgentTest : public testing::Test {
 protected:
  void lock(pid_t pid) const { std::ofstream(agent_.run_lock) << pid; }

  orchestrator::TemporaryDirectory directory_;
  Agent agent_{.run_lock = directory_.file("run.lock"), .disabled_lock = directory_.file("disabled.lock")};
};

TEST_F(PuppetAgentTest, IsIdleWithoutLocks) { EXPECT_EQ(agent_state(agent_), AgentState::idle); }

TEST_F(PuppetAgentTest, RunsWhileTheProcessOfTheLockDoes) {
  Process run("puppet agent: applying configuration");
  lock(run.pid());
  EXPECT_EQ(agent_state(agent_), AgentState::running);
  run.stop();
  EXPECT_EQ(agent_state(agent_), AgentState::idle);
}

TEST_F(PuppetAgentTest, IsNoOtherProcessThatGotTheNumber) {
  const Process other("sshd");
  lock(other.pid());
  EXPECT_EQ(agent_state(agent_), AgentState::idle);
}

TEST_F(PuppetAgentTest, IsDisabledByTheFileAlone) {
  std::ofstream(agent_.disabled_lock) << R"({"disabled_message":"maintenance"})";
  EXPECT_EQ(agent_state(agent_), AgentState::disabled);
}

}  // namespace
}  // namespace plan::watch
