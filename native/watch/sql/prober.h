// Repeats the client probe in a thread of its own, so that a slow login does not delay the answers of the health port.
#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "watch/sql/client_probe.h"
#include "watch/system/alarm.h"

namespace plan::watch {

class Prober {
 public:
  explicit Prober(std::string directory);
  ~Prober();
  Prober(const Prober&) = delete;
  Prober& operator=(const Prober&) = delete;

  // Returns the latest result if it is fresh and of this server, and starts a probe if one is due. Does not wait.
  std::optional<Probed> poll(const std::optional<ProbeTarget>& target);
  // Readable when the result has changed.
  [[nodiscard]] int descriptor() const { return changed_.descriptor(); }

 private:
  using Clock = ClientProbe::Clock;

  void run();

  ClientProbe probe_;
  Alarm changed_;
  std::mutex mutex_;  // guards all below
  std::condition_variable requested_;
  bool stopping_ = false;
  std::optional<ProbeTarget> target_, request_;
  std::optional<Probed> result_;
  int result_pid_ = 0;
  Clock::time_point requested_at_{}, finished_at_{};
  std::thread thread_;
};

}  // namespace plan::watch
