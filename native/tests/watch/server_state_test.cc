#include "watch/member/server_state.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

struct Case {
  const char* what;
  Unit unit;
  bool released;
  Server expected;
};

Unit unit(const char* active, const char* sub, const char* result, bool ran, bool job = false) {
  return {.active_state = active, .sub_state = sub, .result = result, .invocation = "", .main_pid = 0, .job = job, .ran = ran};
}

TEST(ServerState, IsWhatTheUnitMeans) {
  const std::vector<Case> cases{
      {"runs", unit("active", "running", "success", true), true, Server::running},
      {"runs, and will not be started again", unit("active", "running", "success", true), false, Server::running},
      {"receives its data", unit("activating", "start", "success", true), true, Server::starting},
      {"serves, and commands that follow its start still run", unit("activating", "start-post", "success", true), true, Server::running},
      {"is to start after others", unit("inactive", "dead", "success", false, true), true, Server::starting},
      {"writes down what it has", unit("deactivating", "stop-sigterm", "success", true), true, Server::stopping},
      {"systemctl stop", unit("inactive", "dead", "success", true), true, Server::stopped},
      {"an agent run stopped it", unit("inactive", "dead", "success", true), false, Server::held},
      {"it failed before an agent run held it", unit("failed", "failed", "exit-code", true), false, Server::held},
      {"killed", unit("failed", "failed", "signal", true), true, Server::failed},
      {"killed, systemd waits to start it again", unit("activating", "auto-restart", "signal", true), true, Server::failed},
      {"the data did not fit", unit("inactive", "dead", "exec-condition", true), true, Server::failed},
      {"not since the boot", unit("inactive", "dead", "success", false), true, Server::down},
      {"not installed", unit("inactive", "dead", "success", false), false, Server::held},
  };
  for (const auto& one : cases) EXPECT_EQ(server_state(one.unit, one.released), one.expected) << one.what;
}

}  // namespace
}  // namespace plan::watch
