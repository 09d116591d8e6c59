// Estimates from successive polls of one database server how many write sets its gcache holds, and how fast they come.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>

#include "watch/member/seen.h"

namespace plan::watch {

// gcache.size in bytes, from the value of wsrep_provider_options
[[nodiscard]] std::optional<std::int64_t> gcache_size(std::string_view provider_options);

class GcacheMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Rate and size of write sets are averaged over this time.
  static constexpr std::chrono::minutes kWindow{5};

  // Returns nothing unless the server has caught up with the Primary component.
  std::optional<Gcache> measure(const Answer& answer, Time now);

 private:
  struct Sample {
    Time at;
    std::int64_t seqno;
    std::int64_t bytes;
  };

  // Assumed until something is written
  static constexpr std::int64_t kUsualBytes = 1024;

  std::deque<Sample> samples_;  // within the window, oldest first
  std::int64_t average_bytes_ = kUsualBytes;
};

}  // namespace plan::watch
