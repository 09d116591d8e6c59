#include "watch/meters/symptom_meter.h"

#include <utility>

namespace plan::watch {

void SymptomMeter::observe(Seen& seen, const Poll& poll, const Probes& probes, Time now) {
  if (std::exchange(pid_, poll.pid) != poll.pid) isolation_ = {};
  const bool runs = seen.server == Server::running;
  const Answer answer = runs ? seen.answer : Answer{};
  seen.writes_stalled = stall_.is_stalled(seen.answer, now);
  if (isolation_.is_in_doubt(now)) disk_.sample_now(now);
  seen.slow_disk = disk_.is_slow(answer, probes.disk, now);
  seen.disk_stuck = disk_.is_stuck();
  seen.disk_hangs = disk_.hangs();
  observe_lock(seen, poll.donates, now);
  seen.isolated = isolation_.is_isolated(answer, {disk_.is_stuck(), !seen.lock_suspects.empty()}, probes.peers, now);
  // A server that refuses or closes the connection is not merely slow.
  const bool waits = seen.answer.sql != Sql::silent || seen.answer.connections_full || poll.connected;
  const auto silence = silence_.observe(poll.pid, waits ? seen.answer : Answer{}, probes.serves_clients, now);
  if (runs) seen.silence = silence;
}

void SymptomMeter::observe_lock(Seen& seen, bool donates, Time now) {
  if (seen.probed.lock_suspects) suspects_ = *seen.probed.lock_suspects;
  if (seen.answer.sql != Sql::silent && seen.answer.local_state != "Donor/Desynced") suspects_.clear();
  if (!donates) seen.lock_suspects = suspects_;
  const bool commits = seen.answer.seqno && std::exchange(seqno_, seen.answer.seqno) != seen.answer.seqno;
  if (commits || seen.answer.local_state == "Synced") last_commit_ = now;
  const auto by_hand = seen.answer.settings.find("wsrep_desync");
  seen.read_locked = !seen.lock_suspects.empty() && now >= last_commit_ + StallMeter::kLimit &&
                     (by_hand == seen.answer.settings.end() || by_hand->second != "ON");
}

}  // namespace plan::watch
