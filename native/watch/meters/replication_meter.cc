#include "watch/meters/replication_meter.h"

#include <algorithm>

namespace plan::watch {
namespace {

// A backlog is noted at most once in this fraction of the lag, so that a stall of weeks takes little memory.
constexpr int kLagResolution = 50;
constexpr std::chrono::seconds kGrowthTime{10};

std::int64_t seconds_between(ReplicationMeter::Time from, ReplicationMeter::Time to) {
  return std::chrono::duration_cast<std::chrono::seconds>(to - from).count();
}

}  // namespace

std::optional<Replication> ReplicationMeter::measure(const Answer& answer, Time now) {
  // A missed answer says nothing about the backlog.
  if (answer.sql == Sql::silent) return std::nullopt;
  if (answer.cluster_status != "Primary" || !answer.seqno) {
    *this = {};
    return std::nullopt;
  }
  const Counters& counters = answer.counters;
  if (answer.local_state != "Donor/Desynced")
    desynced_.reset();
  else if (!desynced_)
    desynced_ = now;

  samples_.push_back({now, counters});
  while (samples_.front().at + kWindow < now) samples_.pop_front();
  const Counters& first = samples_.front().counters;
  const std::chrono::nanoseconds paused(counters.flow_control_paused_ns - first.flow_control_paused_ns);
  // The oldest sample is up to a poll younger than the window. A much shorter time must not count as the whole window.
  const auto span = std::max<std::chrono::nanoseconds>(now - samples_.front().at, kWindow - kWindow / 10);

  const bool grows = std::ranges::any_of(samples_, [&](const auto& sample) {
    const std::int64_t rows = sample.counters.applied_rows;
    return now < sample.at + kGrowthTime && rows > 0 && rows < counters.applied_rows;
  });

  return Replication{
      .recv_queue = counters.recv_queue,
      .send_queue = counters.send_queue,
      .lag_seconds = lag_seconds(*answer.seqno, counters.recv_queue, now),
      .desynced_seconds = seconds_between(desynced_.value_or(now), now),
      .paused_percent = std::clamp<std::int64_t>(100 * paused / span, 0, 100),
      .pauses_others = counters.flow_control_requested || counters.flow_control_sent > first.flow_control_sent,
      .applied_rows = grows ? counters.applied_rows : 0,
  };
}

// Some entries of the queue take no seqno, so only an empty queue proves that the last backlog is applied.
std::int64_t ReplicationMeter::lag_seconds(std::int64_t seqno, std::int64_t queued, Time now) {
  while (!backlogs_.empty() && (queued == 0 || backlogs_.front().received <= seqno)) backlogs_.pop_front();
  if (queued == 0) return 0;
  if (backlogs_.empty() || now - backlogs_.back().at >= (now - backlogs_.front().at) / kLagResolution) {
    backlogs_.push_back({now, seqno + queued});
  }
  return seconds_between(backlogs_.front().at, now);
}

}  // namespace plan::watch
