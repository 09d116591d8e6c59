// Notices a disk that holds up a server's commits. The kernel shows that also when the server no longer answers.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <optional>

#include "watch/meters/long_work.h"

namespace plan::watch {

class DiskMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // A hit is a thread that has stayed in one wait for the disk from one sample to the next. A disk that is merely busy
  // has none. The disk is slow from so many hits within the window until a whole window has none.
  static constexpr std::size_t kHits = 4;
  static constexpr std::chrono::seconds kWindow{20};
  static constexpr std::chrono::milliseconds kInterval{900};
  static constexpr std::chrono::seconds kSamplingTime{5};  // after the last poll in which writes waited

  // Takes each poll. `sample` reads a file for each thread, so it is called only while writes wait.
  bool is_slow(const Answer& answer, const std::function<DiskWaits()>& sample, Time now);

 private:
  std::optional<std::int64_t> seqno_;
  Time sample_until_{}, sampled_{};
  DiskWaits waits_;
  std::deque<Time> hits_;
  bool slow_ = false;
};

}  // namespace plan::watch
