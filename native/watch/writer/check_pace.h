// How often load balancers ask this member whether it is the writer, and so whether their clients could reach it.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

namespace plan::watch {

enum class Checked : std::uint8_t {
  never,    // or not for minutes
  earlier,  // the checks have stopped
  lately,   // by a slow load balancer, or by a person
  steadily,
};

class CheckPace {
 public:
  using Time = std::chrono::steady_clock::time_point;

  void record(Time now) {
    if (!last_ || now > *last_ + kSteadyGap) first_ = now;
    last_ = now;
  }

  [[nodiscard]] Checked at(Time now) const {
    if (!last_ || now > *last_ + kMemory) return Checked::never;
    if (*last_ < first_ + kSteadySpan) return now > *last_ + kSlowGap ? Checked::earlier : Checked::lately;
    if (now <= *last_ + kSteadyGap) return Checked::steadily;
    // When all proxies stop, no member is still checked steadily by the time that the writer offers its place.
    return now > *last_ + 2 * kSteadyGap ? Checked::earlier : Checked::lately;
  }

 private:
  static constexpr std::chrono::seconds kSteadyGap{6}, kSteadySpan{7}, kSlowGap{60}, kMemory{300};

  std::optional<Time> last_;
  Time first_{};  // of the checks that have come without a gap
};

}  // namespace plan::watch
