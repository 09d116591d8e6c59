// Notices that writes wait on a Primary server while nothing commits, whatever holds them up.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "watch/member/seen.h"

namespace plan::watch {

[[nodiscard]] bool has_waiting_writes(const Answer& answer);

class StallMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Longer than Galera needs by default to go on without a member that has failed
  static constexpr std::chrono::seconds kLimit{8};
  // A client that gives up and tries again is not seen in every poll.
  static constexpr std::chrono::seconds kMaxGap{4};

  bool is_stalled(const Answer& answer, Time now);

 private:
  std::optional<std::int64_t> seqno_;
  std::optional<Time> first_wait_;
  Time last_wait_{};
};

}  // namespace plan::watch
