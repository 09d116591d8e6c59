// When the next agent run may be started. A run that changes nothing of what it was started for is repeated later and later;
// and whatever is asked for, there are only so many runs in a while.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace plan::watch {

class Pacing {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // `interval`: between the runs that come by themselves; nothing waits longer. `chance`: a number from 0 to 1, so that
  // not all members of all clusters run in the same moment.
  Pacing(std::chrono::seconds interval, std::function<double()> chance);

  // The earliest time for a run that this is the reason for. Each reason has a back-off of its own.
  [[nodiscard]] Time next(const std::string& reason, Time now);
  void satisfied() { noticed_ = {}; }   // nothing is asked for
  void helped();                        // because what was done before helped: the next reason is a new one
  void began(const std::string& reason, Time now);
  void ended(Time now);

  // The runs that count, for the next life of this program in the same boot. What cannot be read is none.
  [[nodiscard]] std::string snapshot() const;
  void restore(std::string_view snapshot, Time now);

 private:
  struct Run {
    std::string reason;
    Time began;
    std::uint64_t count = 1;    // of runs for this reason
  };
  void forget_old(Time now);
  [[nodiscard]] std::uint64_t count(const std::string& reason) const;

  std::chrono::seconds interval_;
  std::function<double()> chance_;
  std::vector<Run> runs_;       // the newest last
  Time ended_{};                // the last of them
  double share_ = 0.5;          // of the time until the next one, which is spread
  std::string reason_;
  Time noticed_{};
};

}  // namespace plan::watch
