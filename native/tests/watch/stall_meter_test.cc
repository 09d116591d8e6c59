#include "watch/meters/stall_meter.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

class StallMeterTest : public testing::Test {
 protected:
  // One poll a second; returns the last result.
  bool after(int seconds, const Counters& counters) {
    answer_.counters = counters;
    bool stalled = false;
    for (int i = 0; i < seconds; ++i) stalled = meter_.is_stalled(answer_, now_ += std::chrono::seconds(1));
    return stalled;
  }

  StallMeter meter_;
  StallMeter::Time now_{};
  Answer answer_{.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .seqno = 7};
};

TEST_F(StallMeterTest, CountsFromTheFirstWaitUntilACommit) {
  EXPECT_FALSE(after(100, {}));
  EXPECT_FALSE(after(8, {.send_queue = 1}));
  EXPECT_TRUE(after(1, {.send_queue = 1}));
  answer_.seqno = 8;
  EXPECT_FALSE(after(1, {.send_queue = 1}));
}

TEST_F(StallMeterTest, SpansTheRetriesOfAClientAndEndsWhenNobodyWaits) {
  after(3, {.waiting_sessions = 1});
  after(3, {});
  EXPECT_TRUE(after(3, {.waiting_sessions = 1}));
  EXPECT_FALSE(after(5, {}));
}

TEST_F(StallMeterTest, ABacklogCountsUnlessTheMemberIsDesynced) {
  EXPECT_TRUE(after(9, {.recv_queue = 5}));
  answer_.local_state = "Donor/Desynced";
  EXPECT_FALSE(after(30, {.recv_queue = 5}));
}

}  // namespace
}  // namespace plan::watch
