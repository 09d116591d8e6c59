// Watches one member: looks at it every second and whenever something happens, keeps the orchestrator informed, and starts an
// agent run when that asks for one. It decides nothing else, and changes nothing on the machine but its own files and the
// account of its client probe.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "watch/member/card.h"
#include "watch/member/seen.h"

namespace plan::watch {

struct WatcherSettings {
  // Without this file an agent run keeps the server stopped; without its directory nobody does that here.
  std::string released = "/var/lib/galera-member/released";
  std::string runs = "/run/galera-watch";                     // the directory that remembers which agent runs were started
  std::string components = {};                                // the file that records Primary components
  std::string status = {};                                    // the directory of the status files
  bool agent_runs = true;                                     // are any to be started?
  std::string unreachable = "/run/galera-member/unreachable"; // the members that the last agent run could not reach
  std::string probe = {};                                     // the directory of the client probe; empty: no probes
  std::function<std::string(const Seen&)> health_port = {};   // how that answers for a member in this state
  std::function<WriterReport(const Seen&)> writer = {};
  std::function<DutyReport(const Seen&)> duties = {};
};

class Watcher {
 public:
  using Clock = std::chrono::steady_clock;

  // `name` tells it from others in that directory.
  Watcher(Card card, const std::string& name, const WatcherSettings& settings);
  ~Watcher();
  Watcher(const Watcher&) = delete;
  Watcher& operator=(const Watcher&) = delete;

  // The last look, if it is not older than this.
  [[nodiscard]] std::optional<Seen> seen(std::chrono::milliseconds max_age) const;
  // Has it looked within this time, whether or not there was something to be seen?
  [[nodiscard]] bool alive(std::chrono::milliseconds within) const;
  // In its first seconds: should Puppet's daemon wait for an agent run of this watcher?
  [[nodiscard]] bool delays_daemon() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace plan::watch
