#include "watch/meters/silence_meter.h"

#include <utility>

namespace plan::watch {

void SilenceMeter::record_cpu(std::chrono::nanoseconds used, Time now) {
  if (std::exchange(cpu_, used) != used) last_run_ = now;
}

std::optional<Silence> SilenceMeter::observe(int pid, const Answer& answer,
                                             const std::function<bool(int port)>& serves_clients, Time now) {
  // After a freeze, Galera may have gone on without this server.
  if (std::exchange(pid_, pid) != pid || now >= last_run_ + kFreezeTime) last_answer_.reset();
  if (answer.sql != Sql::silent) {
    last_answer_ = answer.cluster_status == "Primary" ? std::optional(answer) : std::nullopt;
  }
  if (answer.sql != Sql::silent || answer.connections_full) {
    last_reply_ = now;
    return std::nullopt;
  }
  if (!last_answer_) return std::nullopt;
  if (serves_clients(last_answer_->port)) last_reply_ = now;
  return Silence{*last_answer_, now >= last_reply_ + kHangTime};
}

}  // namespace plan::watch
