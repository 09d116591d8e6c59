#include "watch/meters/replication_meter.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

constexpr std::int64_t kSecond = 1'000'000'000;

class ReplicationMeterTest : public testing::Test {
 protected:
  // One poll a second. `step` is what happens to the server in each.
  template <class Step>
  Replication after(int seconds, Step step) {
    std::optional<Replication> measured;
    for (int i = 0; i < seconds; ++i) {
      step();
      now_ += std::chrono::seconds(1);
      measured = meter_.measure(answer_, now_);
    }
    return measured.value_or(Replication{.lag_seconds = -1});
  }
  Replication after(int seconds) {
    return after(seconds, [] {});
  }
  void receive(int count) { answer_.counters.recv_queue += count; }
  void apply(int count) {
    answer_.counters.recv_queue -= count;
    answer_.seqno = answer_.seqno.value_or(0) + count;
  }

  Answer answer_{.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .seqno = 100};
  ReplicationMeter meter_;
  ReplicationMeter::Time now_{};
};

TEST_F(ReplicationMeterTest, AnIdleServerHasNoLag) { EXPECT_EQ(after(600), Replication{}); }

TEST_F(ReplicationMeterTest, ABusyServerThatKeepsUpHasNoLag) {
  receive(10);
  const auto busy = [&] {
    receive(500);
    apply(500);
  };
  EXPECT_EQ(after(600, busy), Replication{.recv_queue = 10});
}

TEST_F(ReplicationMeterTest, LagIsTheAgeOfTheOldestWriteSetThatWaits) {
  EXPECT_EQ(after(41, [&] { receive(1); }).lag_seconds, 40);
  apply(30);
  EXPECT_EQ(after(1).lag_seconds, 11);
  apply(11);
  EXPECT_EQ(after(1).lag_seconds, 0);
}

TEST_F(ReplicationMeterTest, ASlowServerFallsBehindThoughItApplies) {
  const auto slow = [&] {
    receive(2);
    apply(1);
  };
  EXPECT_NEAR(static_cast<double>(after(1000, slow).lag_seconds), 500, 20);
}

TEST_F(ReplicationMeterTest, LagOutlastsAMissedAnswerButNotARestart) {
  receive(5);
  after(10);
  EXPECT_EQ(meter_.measure({.sql = Sql::silent}, now_), std::nullopt);
  EXPECT_EQ(after(1).lag_seconds, 10);
  EXPECT_EQ(meter_.measure({}, now_), std::nullopt);
  EXPECT_EQ(after(1).lag_seconds, 0);
}

TEST_F(ReplicationMeterTest, FlowControlIsAveragedOverTheWindow) {
  const auto paused = [&] { answer_.counters.flow_control_paused_ns += kSecond; };
  EXPECT_LT(after(3, paused).paused_percent, 10);  // the watcher has just started
  EXPECT_EQ(after(30, paused).paused_percent, 100);
  EXPECT_EQ(after(15).paused_percent, 50);
  answer_.counters.flow_control_paused_ns = 0;  // FLUSH STATUS
  EXPECT_EQ(after(1).paused_percent, 0);
}

TEST_F(ReplicationMeterTest, KnowsWhetherThisServerAskedForFlowControl) {
  answer_.counters.flow_control_sent = 7;
  EXPECT_FALSE(after(1).pauses_others);
  ++answer_.counters.flow_control_sent;
  EXPECT_TRUE(after(1).pauses_others);
  EXPECT_FALSE(after(31).pauses_others);
  answer_.counters.flow_control_requested = true;
  EXPECT_TRUE(after(60).pauses_others);
}

TEST_F(ReplicationMeterTest, CountsTheTimeOfOneDesync) {
  answer_.local_state = "Donor/Desynced";
  EXPECT_EQ(after(61).desynced_seconds, 60);
  answer_.local_state = "Synced";
  EXPECT_EQ(after(1).desynced_seconds, 0);
  answer_.local_state = "Donor/Desynced";
  EXPECT_EQ(after(2).desynced_seconds, 1);
}

}  // namespace
}  // namespace plan::watch
