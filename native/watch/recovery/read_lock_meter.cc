#include "watch/recovery/read_lock_meter.h"

namespace plan::watch {

std::optional<SavedView> ReadLockMeter::view_behind_writes(const Answer& answer) {
  if (answer.sql != Sql::ok) return std::nullopt;
  auto ahead = view_ahead_of(answer);
  if (!ahead) {
    const Baseline now{answer.node, answer.counters.received};
    if (answer.local_state == "Synced") baseline_ = now;
    if (baseline_ != now) baseline_.reset();
    candidate_ = complete_ = std::nullopt;
    return std::nullopt;
  }
  // Galera queues a view a moment after it has saved it, so in a single poll the one event could be a write. Events
  // that come later do not undo the result: they follow the view, as when the other server fails first.
  const bool has_evidence = holds_only_view(answer);
  if (has_evidence && candidate_ == ahead) complete_ = ahead;
  candidate_ = has_evidence ? ahead : std::nullopt;
  return complete_ == ahead ? std::nullopt : ahead;
}

bool ReadLockMeter::holds_only_view(const Answer& answer) const {
  return baseline_ == Baseline{answer.node, answer.counters.received - 1} && answer.counters.recv_queue == 0 &&
         answer.seqno && saved_seqno(answer.directories.front()) == answer.seqno;
}

}  // namespace plan::watch
