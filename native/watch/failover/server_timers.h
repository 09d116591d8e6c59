// Sets Galera's timers in this member's server, over connections that last as long as the object.
//
// The short values end in one millisecond, so that any later watcher can tell them from those of a user.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "watch/failover/episode.h"
#include "watch/sql/provider_options.h"
#include "watch/sql/session.h"

namespace plan::watch {

// The first option that rules out an episode, because a user has changed it
[[nodiscard]] std::optional<std::string> foreign_option(const ProviderOptions& options);
// The statements that lead from one set of timers to another. Timeouts are short only while the pace is quick.
[[nodiscard]] std::vector<std::string> timer_changes(const ProviderOptions& options, Timers from, Timers to);
// The statements that undo what an episode has left
[[nodiscard]] std::vector<std::string> timer_repairs(const ProviderOptions& options);

class ServerTimers {
 public:
  using Clock = std::chrono::steady_clock;

  // `directory` has the password of the watcher's account.
  [[nodiscard]] static Result<ServerTimers> open(int pid, const std::string& directory);

  // As they were when it was opened
  [[nodiscard]] const ProviderOptions& options() const { return options_; }
  Status repair();

  // Begins an episode, unless Galera has already left this view. From then on the server itself restores the timers at
  // the episode's deadlines, whatever becomes of the watcher.
  Result<bool> begin(const ViewMark& view);
  // It does not wait. Nothing if the server has not answered lately.
  [[nodiscard]] std::optional<Episode::ServerStatus> status();
  // After an error the timers are unknown.
  Status set(Timers timers);
  // Whether the server has passed the last deadline, or somebody has killed that statement
  [[nodiscard]] bool is_over() const { return backstop_->has_answer(); }

 private:
  ServerTimers(Session control, ProviderOptions options, int pid, std::string directory)
      : control_(std::move(control)), options_(std::move(options)), pid_(pid), directory_(std::move(directory)) {}
  Status run(const std::vector<std::string>& statements);

  Session control_;
  ProviderOptions options_;
  int pid_;
  std::string directory_;
  std::optional<Session> poller_, backstop_;
  std::optional<Episode::ServerStatus> status_;
  Clock::time_point answered_{};
  Timers timers_ = Timers::usual;
};

}  // namespace plan::watch
