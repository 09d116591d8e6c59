// Lets the survivors go on early when a member's server has died. In a thread of its own, it watches this server's
// links, asks the watchers of quiet peers, and runs an Episode. It also answers those watchers.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "watch/duties/availability.h"
#include "watch/failover/episode.h"
#include "watch/failover/server_timers.h"
#include "watch/system/galera_links.h"
#include "watch/system/log.h"

namespace plan::watch {

class Failover {
 public:
  static constexpr std::string_view kPath = "/failover";

  using Members = std::function<std::vector<std::optional<Seen>>()>;  // of this node; any thread calls it

  // All members have the same health port. `directory` has the password of the watcher's account.
  Failover(std::uint16_t health_port, std::string directory, Members members);
  ~Failover();
  Failover(const Failover&) = delete;
  Failover& operator=(const Failover&) = delete;

  // For any thread. It does not wait.
  [[nodiscard]] Availability answer();

 private:
  using Clock = std::chrono::steady_clock;
  using Statements = std::map<std::string, Statement>;

  std::optional<Seen> poll_member();
  bool await_tick();
  void run();
  void follow_server();
  void repair_timers();
  void find_peers();
  Silences read_links(bool searches);
  [[nodiscard]] Statement ask(const std::string& peer) const;
  Statements find_dead();
  Status handle_deaths(Statements statements);
  Status run_episode(ServerTimers& server, Statements statements);
  void publish(std::optional<Vote> vote);

  const std::uint16_t health_port_;
  const std::string directory_;
  const Members members_;

  // The thread's
  int pid_ = 0;
  bool needs_repair_ = true;
  Episode::Setting setting_;  // without peers until each has a link
  GaleraLinks links_;
  Clock::time_point next_poll_{}, next_search_{}, next_repair_{};
  std::chrono::seconds search_pause_{};
  std::map<std::string, Clock::time_point> next_question_;
  std::size_t open_links_ = 0;
  Topic failure_, own_timers_;

  mutable std::mutex mutex_;  // guards the next four
  int main_pid_ = 0;          // the last one that the unit has had
  Clock::time_point main_pid_until_{};
  std::optional<Vote> vote_;
  bool stopping_ = false;
  std::condition_variable wakeup_;
  std::thread thread_;
};

}  // namespace plan::watch
