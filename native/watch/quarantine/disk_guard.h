// Runs the Quarantine of this node's server in a thread of its own, and answers other members' questions about its
// disks.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "watch/duties/availability.h"
#include "watch/meters/long_work.h"
#include "watch/quarantine/quarantine.h"
#include "watch/sql/session.h"

namespace plan::watch {

class DiskGuard {
 public:
  // All members have the same `health_port`. `cards`, `runs`: the watcher's directories in /var/lib and /run
  DiskGuard(std::uint16_t health_port, const std::string& cards, const std::string& runs);
  ~DiskGuard();
  DiskGuard(const DiskGuard&) = delete;
  DiskGuard& operator=(const DiskGuard&) = delete;

  // The thread calls `server` until `stop` returns.
  void start(std::function<std::optional<Seen>()> server);
  void stop();

  // Only for the thread of the health port. It never waits.
  [[nodiscard]] Availability answer_peer(const std::optional<Seen>& server);
  // For any thread; see Quarantine
  [[nodiscard]] bool others_can_go_on() const { return others_can_go_on_; }
  [[nodiscard]] bool is_in_force() const { return is_in_force_; }

 private:
  void step(const Seen& seen);
  Result<Session*> connect(int pid);
  Result<ProviderOptions> read_options(int pid);
  Status run(int pid, const std::string& statement);
  [[nodiscard]] std::vector<PeerDisk> ask_peers(int pid) const;
  bool waits_for_disk(int pid);

  const std::uint16_t health_port_;
  const std::string cards_;
  SyncProbe sync_probe_;

  // The thread's
  std::optional<Session> session_;
  Quarantine quarantine_;
  DiskWaits waits_;

  std::atomic<bool> others_can_go_on_ = false, is_in_force_ = false;
  std::mutex mutex_;
  std::condition_variable wakeup_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace plan::watch
