#include "watch/meters/silence_meter.h"

#include <gtest/gtest.h>

#include "watch/duties/duties.h"

namespace plan::watch {
namespace {

class SilentServer : public testing::Test {
 protected:
  SilentServer() { poll(synced_); }

  void poll(const Answer& answer) {
    now_ += std::chrono::seconds(1);
    if (runs_) ++cpu_;
    meter_.record_cpu(cpu_, now_);
    seen_.answer = answer;
    seen_.silence = meter_.observe(
        1, answer, [this](int) { return serves_; }, now_);
  }

  Assessment after(int polls, const Circumstances& circumstances = {}) {
    for (int i = 0; i < polls; ++i) poll({.sql = Sql::silent});
    return assess(seen_, circumstances);
  }

  Answer synced_{.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .read_only = false};
  bool runs_ = true, serves_ = false;

 private:
  SilenceMeter meter_;
  SilenceMeter::Time now_ = SilenceMeter::Time() + std::chrono::hours(1);
  std::chrono::nanoseconds cpu_{};
  Seen seen_;
};

TEST_F(SilentServer, KeepsItsClientsForAsLongAsItServesThem) {
  serves_ = true;
  const Assessment found = after(3600);
  EXPECT_EQ(found.writer, Fitness::overloaded);
  EXPECT_EQ(found.readers, Readers::open);
  EXPECT_EQ(found.refusal, "");
}

TEST_F(SilentServer, HangsIfItServesNobodyUnlessTheFaultHasFollowedTheWriter) {
  EXPECT_EQ(after(19).writer, Fitness::overloaded);
  EXPECT_EQ(after(1).writer, Fitness::unfit);
  EXPECT_EQ(after(1, {.has_displaced = true}).writer, Fitness::overloaded);
}

TEST_F(SilentServer, IsUnfitFromAFreezeUntilItAnswers) {
  runs_ = false;
  EXPECT_EQ(after(2, {.has_displaced = true}).writer, Fitness::unfit);
  runs_ = serves_ = true;
  EXPECT_EQ(after(2).writer, Fitness::unfit);
}

TEST_F(SilentServer, KeepsTheFaultsOfItsLastAnswer) {
  synced_.read_only = true;
  poll(synced_);
  EXPECT_EQ(after(1).writer, Fitness::unfit);
  synced_.cluster_status = "non-Primary";
  poll(synced_);
  EXPECT_EQ(after(1).readers, Readers::closed);
}

}  // namespace
}  // namespace plan::watch
