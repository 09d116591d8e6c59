#include "watch/meters/disk_meter.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

class DiskMeterTest : public testing::Test {
 protected:
  // One poll a second, with a thread that begins so many waits for the disk in each. Returns the last result.
  bool after(int polls, const Answer& answer, int new_waits) {
    const DiskMeter::ReadWaits probes = [&] { return DiskWaits{{"7", waits_ += new_waits}}; };
    bool slow = false;
    for (int i = 0; i < polls; ++i) slow = meter_.is_slow(answer, probes, now_ += std::chrono::seconds(1));
    return slow;
  }

  DiskMeter meter_;
  DiskMeter::Time now_{};
  std::int64_t waits_ = 0;
};

TEST_F(DiskMeterTest, DistinguishesASlowDiskFromABusyOne) {
  const Answer waiting{.sql = Sql::ok, .counters = {.waiting_sessions = 1}};
  EXPECT_FALSE(after(60, waiting, 100));
  EXPECT_FALSE(after(3, waiting, 0));
  EXPECT_TRUE(after(1, waiting, 0));
  EXPECT_TRUE(after(20, waiting, 100));
  EXPECT_FALSE(after(1, waiting, 100));
}

TEST_F(DiskMeterTest, NeedsWritesThatWaitOrAServerThatHangs) {
  EXPECT_FALSE(after(60, {.sql = Sql::ok}, 0));
  EXPECT_TRUE(after(5, {.sql = Sql::silent}, 0));
  EXPECT_FALSE(after(1, {}, 0));
}

TEST_F(DiskMeterTest, HangsOnlyInOneLongWaitWithoutACommit) {
  Answer waiting{.sql = Sql::ok, .seqno = 1, .counters = {.waiting_sessions = 1}};
  after(60, waiting, 1);
  EXPECT_FALSE(meter_.hangs());
  after(19, waiting, 0);
  waiting.seqno = 2;
  after(19, waiting, 0);
  EXPECT_FALSE(meter_.hangs());
  after(2, waiting, 0);
  EXPECT_TRUE(meter_.hangs());
  after(600, {.sql = Sql::ok, .seqno = 2}, 0);
  EXPECT_TRUE(meter_.hangs());
  after(1, waiting, 2);
  EXPECT_FALSE(meter_.hangs());
}

TEST_F(DiskMeterTest, StillHangsWhenTheKernelWakesTheThreadEachMinute) {
  const Answer silent{.sql = Sql::silent};
  for (int minute = 0; minute < 5; ++minute) {
    after(59, silent, 0);
    after(1, silent, 1);
    EXPECT_TRUE(meter_.hangs());
  }
}

}  // namespace
}  // namespace plan::watch
