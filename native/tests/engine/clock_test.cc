// The time of day: what wakes for it, in which zone, and what daylight saving does to it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "fixture.h"
#include "values/time.h"

namespace plan::engine::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// Berlin's clocks in 2026.
std::int64_t berlin_offset(std::int64_t seconds) {
  const auto utc = [](std::string_view text) { return *values::parse_timestamp(text) / 1'000'000'000; };
  static const std::int64_t spring = utc("2026-03-29T01:00:00"), autumn = utc("2026-10-25T01:00:00");
  return seconds >= spring && seconds < autumn ? 7200 : 3600;
}

class FakeZones final : public values::Zones {
 public:
  [[nodiscard]] const values::Zone* find(std::string_view name) const override {
    return name.empty() ? &berlin_ : name == "UTC" ? &utc_ : nullptr;
  }

 private:
  values::Zone berlin_ = berlin_offset, utc_ = [](std::int64_t) { return 0; };
};

// A machine in Berlin that looks at its plan whenever that wants it.
class ClockTest : public testing::Test {
 protected:
  void make(const std::string& members, std::string_view from) {
    program_ = program_of(bundle_of("plan t { output String seen\n input Any jobs\n " + members + " }"));
    setup_ = {"t", {"db1", "T[x]"}, "x", value_of("{}"), {}, {}, {}, std::make_shared<FakeZones>()};
    now_ = time(from);
    engine_ = Engine::create(program_, setup_, now_).value();
    engine_->step(Tick{}, now_);
  }
  static Instant time(std::string_view utc) { return Instant(std::chrono::milliseconds(*values::parse_timestamp(utc) / 1'000'000)); }

  void run_until(std::string_view utc) {
    while (engine_->next_wakeup() && *engine_->next_wakeup() < time(utc)) {
      now_ = std::max(now_, *engine_->next_wakeup());
      engine_->step(Tick{}, now_);
    }
    now_ = time(utc);
    engine_->step(Tick{}, now_);
  }
  void send(std::string_view json) { engine_->step(Posted{"jobs", value_of(json)}, now_); }
  void reload() {
    engine_ = Engine::restore(program_, setup_, engine_->snapshot(), now_).value();
    engine_->step(Tick{}, now_);
  }
  std::vector<std::string> seen() const {
    std::vector<std::string> texts;
    const boost::json::value state = engine_->describe();
    for (const auto& one : state.at("processes").at("t[x]").at("queues").at("seen").as_array()) texts.emplace_back(one.as_string());
    return texts;
  }

  std::shared_ptr<const Program> program_;
  engine::Setup setup_;
  std::unique_ptr<Engine> engine_;
  Instant now_;
};

const std::string kHourly = "action strike { $now <- clock where $now.minute == 0\n $now.time -> seen }";

TEST_F(ClockTest, TellsDateTimeAndWeekdayOfItsZone) {
  make(R"(action once { _ <- start
    $here <- clock
    $there <- clock['UTC']
    "${here.weekday} ${here.date} ${here.time} ${here.year} ${here.month} ${here.day} ${here.hour} ${here.minute}" -> seen
    "${there.weekday} ${there.date} ${there.time} ${there.timestamp == $here.timestamp}" -> seen })", "2026-07-31T22:05:59");
  EXPECT_THAT(seen(), ElementsAre("Saturday 2026-08-01 00:05 2026 8 1 0 5", "Friday 2026-07-31 22:05 true"));
}

TEST_F(ClockTest, WakesForEachFullHour) {
  make(kHourly, "2026-01-10T11:59:30");
  EXPECT_EQ(*engine_->next_wakeup(), time("2026-01-10T12:00:00"));
  run_until("2026-01-10T15:00:00");
  EXPECT_THAT(seen(), ElementsAre("13:00", "14:00", "15:00", "16:00"));
}

TEST_F(ClockTest, AJobWaitsForTheNight) {
  make(R"(action work { $job <- jobs
    $now <- clock where $now.time >= '02:00' and $now.time < '04:00' awaiting 'the night'
    "${job} at ${now.time}" -> seen })", "2026-01-10T12:00:00");
  send("1");
  ASSERT_EQ(engine_->waiting().size(), 1U);
  EXPECT_EQ(engine_->waiting()[0].text(), "the night");
  EXPECT_FALSE(engine_->may_go_on());      // an agent run does not wait for it
  run_until("2026-01-11T01:30:00");
  send("2");
  run_until("2026-01-11T03:00:00");
  send("3");
  run_until("2026-01-11T12:00:00");
  EXPECT_THAT(seen(), ElementsAre("1 at 02:00", "2 at 02:30"));
}

TEST_F(ClockTest, NothingIsStoredForAMinuteInWhichNothingHappens) {
  make("action sundays { $now <- clock where $now.weekday == 'Sunday' and $now.time == '09:00'\n $now.date -> seen }", "2026-01-10T12:00:00");
  EXPECT_FALSE(engine_->step(Tick{}, time("2026-01-10T12:01:00")).changed);
  run_until("2026-01-20T00:00:00");
  EXPECT_THAT(seen(), ElementsAre("2026-01-11", "2026-01-18"));
}

// At 02:00 clocks show 03:00.
TEST_F(ClockTest, NothingIsSkippedWhenClocksGoForward) {
  make("action nightly { $now <- clock where $now.time == '02:30'\n \"${now.date} ${now.time}\" -> seen }\n" + kHourly, "2026-03-28T23:30:00");
  run_until("2026-03-29T00:59:59");
  EXPECT_THAT(seen(), ElementsAre("01:00"));
  run_until("2026-03-29T01:00:00");
  EXPECT_THAT(seen(), ElementsAre("01:00", "02:00", "2026-03-29 02:30", "03:00"));
  reload();
  run_until("2026-03-29T02:00:00");
  EXPECT_THAT(seen(), ElementsAre("01:00", "02:00", "2026-03-29 02:30", "03:00", "04:00"));
}

// At 03:00 clocks show 02:00 again.
TEST_F(ClockTest, NothingIsRepeatedWhenClocksGoBack) {
  make("action nightly { $now <- clock where $now.time == '02:30'\n \"${now.date} ${now.time}\" -> seen }\n" + kHourly, "2026-10-24T23:30:00");
  run_until("2026-10-25T01:15:00");
  reload();
  run_until("2026-10-25T03:00:00");
  EXPECT_THAT(seen(), ElementsAre("02:00", "2026-10-25 02:30", "03:00", "04:00"));
}

TEST_F(ClockTest, UtcKnowsNoDaylightSaving) {
  make("action strike { $now <- clock['UTC'] where $now.minute == 0\n $now.time -> seen }", "2026-10-24T23:30:00");
  run_until("2026-10-25T02:00:00");
  EXPECT_THAT(seen(), ElementsAre("00:00", "01:00", "02:00"));
}

TEST_F(ClockTest, AMinuteIsNotRepeatedWhenTheMachinesClockIsSetBack) {
  make(kHourly, "2026-01-10T12:00:00");
  now_ = time("2026-01-10T11:58:00");
  reload();
  run_until("2026-01-10T13:00:00");
  EXPECT_THAT(seen(), ElementsAre("13:00", "14:00"));
}

TEST_F(ClockTest, AnUnknownZoneIsToldOnce) {
  make("action a { $now <- clock['Moon/Tranquillity']\n $now.time -> seen }", "2026-01-10T12:00:00");
  run_until("2026-01-10T12:10:00");
  const boost::json::value state = engine_->describe();
  const auto& letters = state.at("processes").at("t[x]").at("dead_letters").as_array();
  ASSERT_EQ(letters.size(), 1U);
  EXPECT_THAT(std::string(letters[0].at("message").as_string()), HasSubstr("no time zone 'Moon/Tranquillity'"));
}

TEST_F(ClockTest, AnInhibitorNoticesAnUnknownZone) {
  make("action a { _ <- start\n ! <- clock['Moon/Tranquillity']\n 'no clock' -> seen }\n"
       "action b { _ <- jobs\n ! <- clock['UTC']\n 'no UTC' -> seen }", "2026-01-10T12:00:00");
  send("1");
  EXPECT_THAT(seen(), ElementsAre("no clock"));
}

TEST_F(ClockTest, AParameterSwitchesTheClockOffAndOn) {
  make("public Boolean $on = false\n action a { when $on\n $now <- clock\n $now.time -> seen }", "2026-01-10T12:00:00");
  EXPECT_FALSE(engine_->next_wakeup());
  setup_.parameters = value_of(R"({"on": true})");
  reload();
  run_until("2026-01-10T12:01:30");
  EXPECT_THAT(seen(), ElementsAre("13:00", "13:01"));
}

TEST_F(ClockTest, AQueueOfAPlanWithThatNameIsThePlans) {
  make("queue Integer[0] clock { entries => *[1, 2] }\n action a { $two <- clock[2]\n \"${two}\" -> seen }", "2026-01-10T12:00:00");
  EXPECT_THAT(seen(), ElementsAre("[1, 2]"));
  EXPECT_FALSE(engine_->next_wakeup());
}

}  // namespace
}  // namespace plan::engine::test
