#include "engine/clock.h"

#include <algorithm>
#include <cstdio>

namespace plan::engine {

namespace {

using std::chrono::minutes;
using std::chrono::seconds;
using values::Value;

constexpr std::int64_t kMinute = 60;
const values::Zone kUtc = [](std::int64_t) { return 0; };

std::int64_t whole_minutes(std::int64_t of_seconds) { return std::chrono::floor<minutes>(seconds(of_seconds)).count(); }

std::string print(const char* format, int a, unsigned b, unsigned c) {
  char text[32];
  std::snprintf(text, sizeof text, format, a, b, c);
  return text;
}

// `minute`: of the zone's time; `at`: the instant, in seconds. `skipped`: daylight saving leaves that minute out.
Value describe(std::int64_t minute, std::int64_t at, bool skipped) {
  static constexpr const char* kWeekdays[] = {"Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"};
  const std::chrono::sys_time<minutes> time{minutes(minute)};
  const auto day = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day date(day);
  const auto of_day = static_cast<unsigned>((time - day).count());
  const auto month = static_cast<unsigned>(date.month()), day_of_month = static_cast<unsigned>(date.day());
  values::HashBuilder value;
  value.set("date", Value::string(print("%04d-%02u-%02u", static_cast<int>(date.year()), month, day_of_month)));
  value.set("time", Value::string(print("%02d:%02u", static_cast<int>(of_day / kMinute), of_day % kMinute, 0)));
  value.set("weekday", Value::string(kWeekdays[std::chrono::weekday(day).c_encoding()]));
  value.set("year", Value::integer(static_cast<int>(date.year())));
  value.set("month", Value::integer(month));
  value.set("day", Value::integer(day_of_month));
  value.set("hour", Value::integer(of_day / kMinute));
  value.set("minute", Value::integer(of_day % kMinute));
  value.set("timestamp", Value::timestamp(at * 1'000'000'000));
  if (skipped) value.set("skipped", Value::boolean(true));
  return value.build();
}

}  // namespace

bool Clock::turn(Instant now) {
  const Instant minute = std::chrono::floor<minutes>(now + origin_);
  if (minute == minute_) return false;
  minute_ = minute;
  behind_ = kMostMinutes;
  skipped_ = 0;
  return true;
}

bool Clock::step() {
  behind_ = std::min(behind_, skipped_);
  if (behind_ == 0) return false;
  --behind_;
  return true;
}

Clock::Reading Clock::read(std::string_view zone) {
  const values::Zone* known = zones_ ? zones_->find(zone) : (zone.empty() || zone == "UTC") ? &kUtc : nullptr;
  if (known == nullptr) throw values::EvaluationError("UNKNOWN_ZONE", "there is no time zone '" + std::string(zone) + "' on this machine");
  const std::int64_t at = std::chrono::floor<seconds>(minute_).time_since_epoch().count();
  const values::Zone& offset_at = *known;
  const std::int64_t offset = offset_at(at), most = kMostMinutes * kMinute;
  const std::int64_t ahead = offset - offset_at(at - kMinute), back = offset_at(at - most) - offset;
  std::int64_t shown = whole_minutes(at + offset);
  if (ahead > 0 && ahead <= most) {
    const auto left_out = static_cast<std::uint32_t>(ahead / kMinute);
    skipped_ = std::max(skipped_, left_out);
    shown -= std::min(behind_, left_out);
  } else if (back > 0 && back <= most) {
    // Clocks have been put back lately: stay at the latest minute that they have shown.
    for (std::int64_t earlier = at - back; earlier < at; earlier += kMinute) {
      shown = std::max(shown, whole_minutes(earlier + offset_at(earlier)));
    }
  }
  return {describe(shown, at, shown < whole_minutes(at + offset)), static_cast<std::uint64_t>(shown), minute_ - origin_};
}

}  // namespace plan::engine
