#include "watch/duties/fault_history.h"

#include <fcntl.h>
#include <unistd.h>

#include "base/descriptor.h"
#include "watch/duties/conditions.h"

namespace plan::watch {

FaultHistory::FaultHistory(const std::string& directory)
    : marker_(directory.empty() ? "" : directory + "/replication-was-off") {
  if (!directory.empty()) tables_.emplace(directory);
}

History FaultHistory::observe(Server server, const Answer& answer, Time now) {
  full_since_ = answer.connections_full ? std::optional(full_since_.value_or(now)) : std::nullopt;
  return {.crashes = count_crashes(server, now),
          .stays_full = full_since_ && now >= *full_since_ + kFullTime,
          .replication_was_off = replication_was_off(answer),
          .has_unverified_tables = tables_ && tables_->has_unverified_tables(),
          .has_changed_tables = tables_ && tables_->has_changed_tables()};
}

bool FaultHistory::replication_was_off(const Answer& answer) {
  if (::access(marker_.c_str(), F_OK) == 0) return true;
  if (!unrecorded_ && !is_replication_off(answer)) return false;
  const Descriptor file(::open(marker_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  unrecorded_ = !file.valid();
  if (unrecorded_ || ::fsync(file.get()) != 0) failure_.say(Level::warning, "cannot write " + marker_);
  return true;
}

// After a crash, systemd passes through `stopping`.
int FaultHistory::count_crashes(Server server, Time now) {
  if (running_ && server == Server::failed) crashes_.push_back(now);
  if (server != Server::stopping) running_ = server == Server::running;
  while (!crashes_.empty() && now > crashes_.front() + kCrashMemory) crashes_.pop_front();
  return static_cast<int>(crashes_.size());
}

}  // namespace plan::watch
