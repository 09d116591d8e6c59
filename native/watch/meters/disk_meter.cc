#include "watch/meters/disk_meter.h"

#include <algorithm>
#include <utility>

#include "watch/meters/stall_meter.h"

namespace plan::watch {

bool DiskMeter::is_slow(const Answer& answer, const ReadWaits& read_waits, Time now) {
  if (answer.sql == Sql::none) *this = {};
  const bool commits = answer.seqno && std::exchange(seqno_, answer.seqno) != answer.seqno;
  // A writer with a hung disk loses its clients, and then no write waits any more.
  const bool waits = !commits && (has_waiting_writes(answer) || hangs());
  if (answer.sql == Sql::silent || waits) sample_now(now);
  if (commits || now >= sample_until_) {
    waiting_since_.clear();
    stuck_ = hangs_ = false;
  }
  if (now < sample_until_ && now >= sampled_ + kInterval) add_sample(read_waits(), now);
  while (!hits_.empty() && now > hits_.front() + kWindow) hits_.pop_front();
  slow_ = hits_.size() >= kHits || (slow_ && !hits_.empty());
  return slow_;
}

void DiskMeter::add_sample(DiskWaits waits, Time now) {
  if (std::ranges::find_first_of(waits, waits_) != waits.end()) hits_.push_back(now);
  std::erase_if(waiting_since_, [&](const auto& one) {
    // To keep its warning about hung tasks quiet, Linux wakes a thread that waits for a device once a minute.
    const std::int64_t idle_wakeups = now >= one.second + kHangTime ? 1 : 0;
    return !waits.contains(one.first) || waits.at(one.first) > waits_.at(one.first) + idle_wakeups;
  });
  stuck_ = !waiting_since_.empty();
  hangs_ = std::ranges::any_of(waiting_since_, [&](const auto& one) { return now >= one.second + kHangTime; });
  for (const auto& [thread, count] : waits) waiting_since_.try_emplace(thread, now);
  waits_ = std::move(waits);
  sampled_ = now;
}

}  // namespace plan::watch
