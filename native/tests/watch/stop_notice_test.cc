#include "watch/writer/stop_notice.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"
#include "watch/call.h"

namespace plan::watch {
namespace {

using namespace std::chrono_literals;

class StopNotices : public testing::Test {
 protected:
  void report(const char* role) const {
    Seen seen;
    seen.invocation = "one";
    seen.writer.role = role;
    std::ofstream(runs_ + "/member.status") << write_local_status("c", "", seen);
  }

  void backdate(const char* file, std::chrono::seconds age) const {
    std::filesystem::last_write_time(runs_ + file, std::filesystem::file_time_type::clock::now() - age);
  }

  orchestrator::TemporaryDirectory directory_;
  const std::string runs_ = directory_.path();
};

TEST_F(StopNotices, BecomeUrgentAndThenExpire) {
  report("writer");
  EXPECT_FALSE(hand_over_before_stop(runs_, 0s));
  EXPECT_EQ(read_stop_notice(runs_).value().invocation, "one");
  EXPECT_FALSE(read_stop_notice(runs_).value().is_urgent);
  backdate("/stopping", 6s);
  EXPECT_FALSE(hand_over_before_stop(runs_, 0s));
  EXPECT_TRUE(read_stop_notice(runs_).value().is_urgent);
  backdate("/stopping", 31s);
  EXPECT_FALSE(read_stop_notice(runs_));
}

TEST_F(StopNotices, AreOnlyForAWriterWithAWorkingWatcherAndWithoutAFence) {
  EXPECT_TRUE(hand_over_before_stop(runs_ + "/missing", 0s));
  report("candidate");
  EXPECT_TRUE(hand_over_before_stop(runs_, 0s));
  report("writer");
  backdate("/member.status", 4s);
  EXPECT_TRUE(hand_over_before_stop(runs_, 0s));
  report("writer");
  std::ofstream(runs_ + "/stop-at-once") << "one";
  EXPECT_TRUE(hand_over_before_stop(runs_, 0s));
  EXPECT_FALSE(read_stop_notice(runs_));
}

}  // namespace
}  // namespace plan::watch
