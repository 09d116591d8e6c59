// Derives lag and flow control from the counters of successive polls of one database server.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>

#include "watch/member/seen.h"

namespace plan::watch {

class ReplicationMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Flow control is averaged over this time.
  static constexpr std::chrono::seconds kWindow{30};

  // Returns nothing unless the server answers and is Primary.
  std::optional<Replication> measure(const Answer& answer, Time now);

 private:
  struct Backlog {
    Time at;
    std::int64_t received;  // the seqno that the server has when it has applied what was queued then
  };
  struct Sample {
    Time at;
    Counters counters;
  };

  std::int64_t lag_seconds(std::int64_t seqno, std::int64_t queued, Time now);

  std::deque<Backlog> backlogs_;  // not yet applied, oldest first
  std::deque<Sample> samples_;    // within the window, oldest first
  std::optional<Time> desynced_;
};

}  // namespace plan::watch
