// Records who checks the health port, how often, and for how long each has received the same answer. A drain reads the
// file to wait until load balancers have noticed a change (lib/puppet_x/galera/drain/load_balancers.rb).
//
// One thread owns it. Times in the file are milliseconds of CLOCK_MONOTONIC.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "watch/system/log.h"

namespace plan::watch {

class CheckLog {
 public:
  using Clock = std::chrono::steady_clock;

  // For one more, the peer that has been silent longest is dropped.
  static constexpr std::size_t kMaxPeers = 64;

  explicit CheckLog(std::string file) : file_(std::move(file)) {}

  // Replaces the file atomically. It should be in memory, as /run is.
  void record(const std::string& address, bool available, Clock::time_point now);

 private:
  struct Peer {
    bool available = false;
    std::int64_t answers = 0;    // equal ones in a row
    Clock::time_point since{};   // the first of those
    Clock::time_point last{};    // the last one
    Clock::duration interval{};  // the longest recent gap between two checks; zero after the first check
  };

  void save();

  std::string file_;
  std::map<std::string, Peer> peers_;
  Topic failure_;
};

}  // namespace plan::watch
