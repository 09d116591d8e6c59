// Samples long work beside the thread that answers health checks: /proc and the disk may block when a server hangs.
#pragma once

#include <atomic>
#include <cstdint>
#include <future>
#include <optional>

#include "watch/meters/work_meter.h"
#include "watch/system/log.h"

namespace plan::watch {

class WorkMonitor {
 public:
  explicit WorkMonitor(WorkSources sources);

  // The last result of WorkMeter for this state of the server. It never blocks.
  [[nodiscard]] boost::json::object poll(const Seen& seen, WorkMeter::Time now);

  // Whether the last sample found a server that receives a state transfer, however briefly.
  [[nodiscard]] bool is_transferring() const { return transferring_; }
  [[nodiscard]] bool is_donating() const { return donating_; }
  [[nodiscard]] bool is_donating_online() const { return donating_online_; }

 private:
  boost::json::object sample(Server server, bool synced, std::int64_t flush_bytes, WorkMeter::Time now);
  void guard_transfers();

  // Only sample() uses these four.
  WorkSources sources_;
  WorkMeter meter_;
  std::optional<std::int64_t> donated_bytes_;
  Topic keepalives_;

  std::atomic<bool> transferring_ = false;
  std::atomic<bool> donating_ = false;
  std::atomic<bool> donating_online_ = false;
  Server server_ = Server::down;
  std::int64_t flush_bytes_ = 0;
  WorkMeter::Time due_{};
  WorkMeter::Time changed_{};  // when the server got into this state
  boost::json::object result_;
  std::future<boost::json::object> sampling_;  // last, because its destructor waits for sample()
};

}  // namespace plan::watch
