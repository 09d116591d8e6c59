#include "watch/meters/work_monitor.h"

#include <string>
#include <utility>

#include "watch/system/keepalive.h"
#include "watch/system/transfer_port.h"

namespace plan::watch {
namespace {

std::int64_t bytes_to_flush(const Answer& answer) {
  const auto doublewrite = answer.settings.find("innodb_doublewrite");
  const bool once = doublewrite != answer.settings.end() && doublewrite->second == "OFF";
  return answer.counters.dirty_bytes * (once ? 1 : 2);
}

}  // namespace

WorkMonitor::WorkMonitor(WorkSources sources) : sources_(std::move(sources)) {}

boost::json::object WorkMonitor::poll(const Seen& seen, WorkMeter::Time now) {
  if (seen.answer.sql == Sql::ok || seen.server == Server::starting) flush_bytes_ = bytes_to_flush(seen.answer);
  if (sampling_.valid() && sampling_.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
    result_ = sampling_.get();
  }
  if (seen.server != server_) result_.clear();
  if (!sampling_.valid() && (now >= due_ || seen.server != server_)) {
    if (seen.server != server_) changed_ = now;
    server_ = seen.server;
    // A transfer can fail within seconds.
    const bool early = server_ == Server::starting && !transferring_ && now - changed_ < WorkMeter::kShortest;
    due_ = early ? now : now + WorkMeter::kInterval;
    sampling_ = std::async(std::launch::async, &WorkMonitor::sample, this, server_, seen.answer.local_state == "Synced",
                           flush_bytes_, now);
  }
  return result_;
}

void WorkMonitor::guard_transfers() {
  constexpr int kFullTransferPort = 4444;
  for (const int pid : pids_in_unit(sources_)) {
    if (const auto error = enable_keepalives(pid, {kFullTransferPort, kIstPort})) {
      keepalives_.say(Level::warning, "cannot enable keepalives for state transfers: " + error.message() +
                                          "; if a donor loses power and this member then hangs, kill its server");
    }
  }
}

boost::json::object WorkMonitor::sample(Server server, bool synced, std::int64_t flush_bytes, WorkMeter::Time now) {
  if (!synced) guard_transfers();
  const auto work = find_long_work(sources_, server);
  transferring_ = work && work->task == "transfer";
  donating_ = work && work->task == "donation";
  donating_online_ = work && work->by_mariabackup;
  if (!work || !donating_) {
    donated_bytes_.reset();
  } else if (!donated_bytes_) {
    donated_bytes_ = transfer_bytes(sources_.proc / std::to_string(work->pid) / "cwd");
  }
  return meter_.measure(work, work && work->task == "shutdown" ? flush_bytes : donated_bytes_.value_or(0), now);
}

}  // namespace plan::watch
