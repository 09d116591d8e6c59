#include "watch/failover/episode.h"

#include <algorithm>

namespace plan::watch {

bool is_quiet(const Silences& links, const std::string& peer) {
  const auto link = links.find(peer);
  return link == links.end() || link->second >= Episode::kLate;
}

Episode::Decision Episode::step(const Input& input) {
  if (input.now >= began_ + kPaceEnds || (input.server && input.server->view != setting_.view)) return {};
  record(input);
  Decision decision{timers_for(input)};
  has_shortened_ |= decision.timers == Timers::short_suspect;
  if (input.now < began_ + kVotesEnd) decision.vote = Vote{setting_.view.id, setting_.segment, setting_.weight, dead_};
  if (decision.timers != Timers::quick_pace || input.now >= began_ + kTimeoutsEnd) return decision;
  for (const std::string& peer : survivors()) {
    if (!has_vote_of(peer) || is_quiet(input.links, peer)) decision.ask.insert(peer);
  }
  return decision;
}

void Episode::record(const Input& input) {
  for (const auto& [peer, statement] : input.statements) {
    if (statement.kind == Statement::Kind::dead) dead_.insert(peer);
    if (statement.kind == Statement::Kind::vote) votes_[peer] = statement.vote;
  }
  if (std::ranges::any_of(survivors(), [&](const auto& peer) { return is_quiet(input.links, peer); })) {
    last_late_ = input.now;
  }
}

std::set<std::string> Episode::survivors() const {
  std::set<std::string> all = setting_.peers;
  for (const std::string& peer : dead_) all.erase(peer);
  return all;
}

// Between segments, one member relays the messages for the others. A busy link then does not show that Galera hears
// that peer.
bool Episode::has_vote_of(const std::string& peer) const {
  const auto found = votes_.find(peer);
  if (found == votes_.end()) return false;
  const Vote& vote = found->second;
  return vote.view == setting_.view.id && vote.segment == setting_.segment && vote.dead == dead_;
}

bool Episode::is_agreed() const {
  std::int64_t weight = setting_.weight;
  for (const std::string& peer : survivors()) {
    if (!has_vote_of(peer)) return false;
    weight += votes_.at(peer).weight;
  }
  return 2 * weight > setting_.view.weight;
}

Timers Episode::timers_for(const Input& input) const {
  const bool dead_are_quiet = std::ranges::all_of(dead_, [&](const auto& peer) { return is_quiet(input.links, peer); });
  if (!input.server || dead_.empty() || !dead_are_quiet || input.now >= began_ + kTimeoutsEnd)
    return Timers::quick_pace;
  // The last survivor has died after its join message. Galera would wait for it until evs.install_timeout, and keep
  // the restarted servers out for longer than it does when nothing was shortened.
  if (has_shortened_ && survivors().empty() && !is_agreed()) return Timers::short_inactive;
  // While Galera gathers, a short timeout drops at once whoever has sent no join message. So a survivor that was late
  // first gets the time to send one.
  const auto steady_for = input.server->is_gathering ? kLate : std::chrono::milliseconds(0);
  const bool is_steady = !last_late_ || input.now > *last_late_ + steady_for;
  return is_steady && is_agreed() ? Timers::short_suspect : Timers::quick_pace;
}

}  // namespace plan::watch
