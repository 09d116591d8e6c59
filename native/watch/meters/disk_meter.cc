#include "watch/meters/disk_meter.h"

#include <algorithm>
#include <utility>

#include "watch/meters/stall_meter.h"

namespace plan::watch {

bool DiskMeter::is_slow(const Answer& answer, const std::function<DiskWaits()>& sample, Time now) {
  if (answer.sql == Sql::none) *this = {};
  const bool commits = std::exchange(seqno_, answer.seqno) != answer.seqno;
  if (answer.sql == Sql::silent || (!commits && has_waiting_writes(answer))) sample_until_ = now + kSamplingTime;
  if (now < sample_until_ && now >= sampled_ + kInterval) {
    const DiskWaits before = std::exchange(waits_, sample());
    if (std::ranges::find_first_of(waits_, before) != waits_.end()) hits_.push_back(now);
    sampled_ = now;
  }
  while (!hits_.empty() && now > hits_.front() + kWindow) hits_.pop_front();
  slow_ = hits_.size() >= kHits || (slow_ && !hits_.empty());
  return slow_;
}

}  // namespace plan::watch
