// Turns samples of long work into its progress. The cluster's plan decides what counts as a hang.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include <boost/json/object.hpp>

#include "watch/meters/long_work.h"

namespace plan::watch {

class WorkMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr std::chrono::seconds kInterval{10};  // between samples
  static constexpr std::chrono::seconds kShortest{20};  // shorter work is not reported

  // Empty without work. `total_bytes`: how much it is expected to write or send, or 0.
  [[nodiscard]] boost::json::object measure(const std::optional<LongWork>& work, std::int64_t total_bytes, Time now);

 private:
  struct Sample {
    LongWork work;
    Time time;
  };

  Sample first_;
  Sample last_;
  Sample most_pages_;
  Time advanced_{};
};

}  // namespace plan::watch
