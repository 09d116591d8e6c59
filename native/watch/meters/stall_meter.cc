#include "watch/meters/stall_meter.h"

#include <utility>

namespace plan::watch {

// A desynced member may queue write sets without holding anybody up.
bool has_waiting_writes(const Answer& answer) {
  const Counters& counters = answer.counters;
  return counters.waiting_sessions > 0 || counters.send_queue > 0 ||
         (counters.recv_queue > 0 && answer.local_state == "Synced");
}

bool StallMeter::is_stalled(const Answer& answer, Time now) {
  if (answer.cluster_status != "Primary") return false;
  if (std::exchange(seqno_, answer.seqno) != answer.seqno || now > last_wait_ + kMaxGap) first_wait_.reset();
  if (has_waiting_writes(answer)) {
    first_wait_ = first_wait_.value_or(now);
    last_wait_ = now;
  }
  return first_wait_ && last_wait_ - *first_wait_ >= kLimit;
}

}  // namespace plan::watch
