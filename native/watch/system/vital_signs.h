// What the kernel knows of a server that does not answer the watcher.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <utility>

#include "watch/system/log.h"

namespace plan::watch {

// Of all its threads; zero if the process is gone.
[[nodiscard]] std::chrono::nanoseconds cpu_time_of(int pid);

class ClientTraffic {
 public:
  // Whether the server has sent data since the last call, to a client that was connected by then. A server that hangs
  // may still greet new ones.
  bool has_replied(int pid, int port);

 private:
  std::set<std::pair<std::string, int>> clients_;
  std::chrono::steady_clock::time_point sampled_{};
  Topic failure_;
};

}  // namespace plan::watch
