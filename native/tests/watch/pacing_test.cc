#include "watch/runs/pacing.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

using std::chrono::seconds;

class PacingTest : public testing::Test {
 protected:
  Pacing make(double chance = 0.5) {
    return Pacing(seconds(1800), [chance] { return chance; });
  }
  // A run of so many seconds as soon as the reason allows it; returns how long that took.
  seconds run(Pacing& pacing, const std::string& reason, seconds length = seconds(10)) {
    const auto asked = now_;
    now_ = std::max(now_, pacing.next(reason, now_));
    const auto waited = std::chrono::floor<seconds>(now_ - asked);
    pacing.began(reason, now_);
    now_ += length;
    pacing.ended(now_);
    return waited;
  }

  Pacing::Time now_{seconds(100'000)};
};

TEST_F(PacingTest, LetsTheFirstRunBeginWithinHalfASecond) {
  for (const double chance : {0.0, 0.5, 1.0}) {
    Pacing pacing = make(chance);
    EXPECT_EQ(pacing.next("failed", now_), now_ + std::chrono::milliseconds(static_cast<int>(500 * chance)));
  }
}

TEST_F(PacingTest, RepeatsLaterAndLaterWhatDoesNotHelp) {
  Pacing pacing = make();
  EXPECT_EQ(run(pacing, "failed"), seconds(0));
  std::vector<std::int64_t> waits;
  for (int i = 0; i < 8; ++i) waits.push_back(run(pacing, "failed").count());
  EXPECT_EQ(waits, (std::vector<std::int64_t>{30, 60, 120, 240, 480, 960, 1800, 1800}));
}

TEST_F(PacingTest, CountsFromTheEndOfTheRun) {
  Pacing pacing = make();
  run(pacing, "failed", seconds(120));
  EXPECT_EQ(run(pacing, "failed"), seconds(30));
}

TEST_F(PacingTest, HasAnotherReasonStartARunSoon) {
  Pacing pacing = make();
  run(pacing, "db1 failed");
  run(pacing, "db1 failed");
  EXPECT_EQ(run(pacing, "the cluster is born"), seconds(0));
}

// The next outage is another one.
TEST_F(PacingTest, StartsAtOnceAgainWhenTheLastRunHelped) {
  Pacing pacing = make();
  for (int i = 0; i < 3; ++i) run(pacing, "failed");
  pacing.helped();
  EXPECT_EQ(run(pacing, "failed"), seconds(0));
  EXPECT_EQ(run(pacing, "failed"), seconds(30));
}

TEST_F(PacingTest, AllowsThirtyRunsInTenMinutesWhateverTheReasons) {
  Pacing pacing = make();
  const auto begin = now_;
  for (int i = 0; i < 30; ++i) run(pacing, "reason " + std::to_string(i));
  EXPECT_LT(now_, begin + seconds(360));
  run(pacing, "reason 30");
  EXPECT_GE(now_, begin + seconds(600));
}

TEST_F(PacingTest, BeginsAnewAfterAQuietTime) {
  Pacing pacing = make();
  for (int i = 0; i < 4; ++i) run(pacing, "failed");
  pacing.satisfied();
  now_ += seconds(3600);
  EXPECT_EQ(run(pacing, "failed"), seconds(0));
}

TEST_F(PacingTest, RemembersItsRunsInTheNextLife) {
  Pacing before = make();
  for (int i = 0; i < 3; ++i) run(before, "failed");
  Pacing after = make();
  after.restore(before.snapshot(), now_);
  EXPECT_GE(after.next("failed", now_), now_ + seconds(100));
}

TEST_F(PacingTest, TakesNothingFromWhatItCannotRead) {
  for (const char* text : {"", "{", "[]", R"({"runs": 3})", R"({"runs": [{"reason": 1}]})",
                           R"({"runs": [{"reason": "failed", "began_ms": 999999999999, "count": 1}]})"}) {
    Pacing pacing = make();
    pacing.restore(text, now_);
    EXPECT_EQ(pacing.next("failed", now_), now_ + std::chrono::milliseconds(250)) << text;
  }
}

}  // namespace
}  // namespace plan::watch
