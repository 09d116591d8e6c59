// What may have kept an agent run from helping, and can change without one: the network, the disk, the server's
// component. When it changes, the next run need not wait for the back-off of the earlier ones.
#pragma once

#include <future>
#include <set>
#include <string>
#include <vector>

#include "watch/member/seen.h"

namespace plan::watch {

class RunConditions {
 public:
  // `unreachable_file`: where agent runs list the members that they could not reach
  // (puppet_x/galera/member/peer_probe.rb).
  explicit RunConditions(std::string unreachable_file);

  void observe(const Seen& seen);
  // Tries those members in the background, each only until it answers. It never blocks; a later call takes the result.
  void probe();
  void run_ended() { reached_.clear(); }

  // Equal for equal conditions. A server that starts and fails in a loop does not change it.
  [[nodiscard]] std::string fingerprint() const;

 private:
  std::string unreachable_file_;
  std::string component_;
  std::vector<std::string> directories_;  // from the server's last answer
  std::set<std::string> reached_;
  std::future<std::set<std::string>> probing_;
};

}  // namespace plan::watch
