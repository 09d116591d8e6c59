// Collects the evidence for why a server commits nothing. duties/trouble.h draws the conclusion.
//
// It reads nothing itself, so a test can play recorded polls through it.
#pragma once

#include <chrono>
#include <functional>

#include "watch/meters/disk_meter.h"
#include "watch/meters/isolation_meter.h"
#include "watch/meters/silence_meter.h"
#include "watch/meters/stall_meter.h"

namespace plan::watch {

class SymptomMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  struct Poll {
    int pid = 0;
    bool connected = true;  // a silent server has not refused or closed the watcher's connection
    bool donates = false;
  };

  // These take time, so they are called only when their answer matters.
  struct Probes {
    std::function<bool(int port)> serves_clients;  // since the last call
    DiskMeter::ReadWaits disk;
    IsolationMeter::ReadLinks peers;
  };

  // Call it before and after the server is asked.
  void record_cpu(std::chrono::nanoseconds used, Time now) { silence_.record_cpu(used, now); }
  // Adds the symptoms to a poll that has its `server`, `answer` and `probed`.
  void observe(Seen& seen, const Poll& poll, const Probes& probes, Time now);
  [[nodiscard]] bool is_urgent(Time now) const { return isolation_.is_in_doubt(now); }

 private:
  void observe_lock(Seen& seen, bool donates, Time now);

  SilenceMeter silence_;
  StallMeter stall_;
  DiskMeter disk_;
  IsolationMeter isolation_;
  int pid_ = 0;
  LockSuspects suspects_;  // a server that is full or slow cannot be probed
  std::optional<std::int64_t> seqno_;
  Time last_commit_{};
};

}  // namespace plan::watch
