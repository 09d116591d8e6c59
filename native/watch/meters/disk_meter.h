// Notices a disk that holds up a server's commits. The kernel shows that also when the server no longer answers.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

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
  // Twice as long as a snapshot usually freezes a file system
  static constexpr std::chrono::seconds kHangTime{20};

  // Reads a file for each thread, so it is called only while writes wait.
  using ReadWaits = std::function<DiskWaits()>;

  // Takes each poll.
  bool is_slow(const Answer& answer, const ReadWaits& read_waits, Time now);
  // Makes it sample although no write waits.
  void sample_now(Time now) { sample_until_ = now + kSamplingTime; }
  // Whether a thread has been in the same wait for the last two samples, without a commit
  [[nodiscard]] bool is_stuck() const { return stuck_; }
  // The same for kHangTime
  [[nodiscard]] bool hangs() const { return hangs_; }

 private:
  void add_sample(DiskWaits waits, Time now);

  std::optional<std::int64_t> seqno_;
  Time sample_until_{}, sampled_{};
  DiskWaits waits_;
  std::map<std::string, Time> waiting_since_;  // by thread; at most since the last commit
  std::deque<Time> hits_;
  bool slow_ = false, stuck_ = false, hangs_ = false;
};

}  // namespace plan::watch
