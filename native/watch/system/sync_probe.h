// Tests whether disks complete writes. An idle server gives no sign that its disk hangs.
//
// The test sets the access time of directories and syncs them, so it leaves no file behind. That needs CAP_FOWNER. It
// runs in a thread that nobody waits for, one at a time.
#pragma once

#include <chrono>
#include <cstdint>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "watch/system/log.h"

namespace plan::watch {

enum class DiskState : std::uint8_t { unknown, testing, works, hangs };

class SyncProbe {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr std::chrono::seconds kPeriod{1};
  // A test hangs if it takes longer, and its result is too old afterwards.
  static constexpr std::chrono::seconds kLimit{4};

  // Starts a test if one is due, and never waits. `unknown`: the last one has failed.
  DiskState check(const std::vector<std::string>& directories, Time now);

 private:
  std::future<Status> running_;
  Time began_{};
  std::optional<Time> result_of_;  // when that test began
  bool works_ = false;
  Topic failure_;
};

}  // namespace plan::watch
