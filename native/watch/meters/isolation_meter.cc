#include "watch/meters/isolation_meter.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <string_view>
#include <utility>

namespace plan::watch {
namespace {

bool needs_others(const Answer& answer) {
  if (answer.cluster_status != "Primary" || answer.cluster_size < 2 || !answer.suspect_timeout) return false;
  if (answer.cluster_weight == 0) return false;
  return 2 * answer.weight.value_or(1) <= answer.cluster_weight.value_or(*answer.cluster_size);
}

}  // namespace

// Galera shows a duration of ISO 8601, such as PT5S, PT7.5S or PT1M30S.
std::optional<std::chrono::milliseconds> suspect_timeout(const std::string& provider_options) {
  constexpr std::string_view kName = "evs.suspect_timeout = PT";
  const auto found = provider_options.find(kName);
  if (found == std::string::npos) return std::nullopt;
  double seconds = 0;
  for (const char* rest = provider_options.c_str() + found + kName.size(); *rest != ';' && *rest != '\0';) {
    char* unit = nullptr;
    const double count = std::strtod(rest, &unit);
    if (*unit != 'H' && *unit != 'M' && *unit != 'S') return std::nullopt;
    seconds += count * (*unit == 'H' ? 3600 : *unit == 'M' ? 60 : 1);
    rest = unit + 1;
  }
  if (std::llround(seconds * 1000) == kShortSuspectTimeout.count()) return kUsualSuspectTimeout;
  if (!(seconds >= 1 && seconds <= 86400)) return std::nullopt;
  return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000));
}

bool IsolationMeter::is_isolated(const Answer& answer, const Obstacles& obstacles, const ReadLinks& links, Time now) {
  if (answer.sql != Sql::silent) follow_quorum(answer, now);
  if (!primary_ || dropped_) return dropped_;

  // One peer may relay the messages of all others. But it may also be in a minority with this server.
  const auto needed = static_cast<std::size_t>(obstacles.waits_for_disk ? *primary_->cluster_size / 2 : 1);
  const bool is_held_up = obstacles.waits_for_disk || obstacles.has_read_lock;
  const auto is_silent_for = [&](auto time) {
    return is_held_up && heard_.size() >= needed && now >= heard_[needed - 1] + time;
  };
  const auto limit = *primary_->suspect_timeout - kLead;
  const auto certainty = *primary_->suspect_timeout + kUntilCertain;
  const bool decides = is_silent_for(peers_silent_ ? certainty : limit);
  peers_silent_ = update_heard(links, decides, now) && is_silent_for(limit);
  dropped_ = peers_silent_ && is_silent_for(certainty);
  return peers_silent_;
}

void IsolationMeter::follow_quorum(const Answer& answer, Time now) {
  if (answer.cluster_status != "Primary" || answer.view != view_) *this = {};
  if (answer.cluster_status != "Primary") return;
  view_ = answer.view;
  // Members with pc.weight = 0 can have a component of their own.
  if (answer.cluster_weight == 0 && (answer.weight != 0 || primary_)) {
    quorum_back_.reset();
    quorum_lost_ = quorum_lost_.value_or(now);
    dropped_ |= now >= *quorum_lost_ + kTimeToNotice;
    return;
  }
  quorum_lost_.reset();
  quorum_back_ = dropped_ ? std::optional(quorum_back_.value_or(now)) : std::nullopt;
  if (quorum_back_ && now >= *quorum_back_ + kTimeToReturn) dropped_ = peers_silent_ = false;
  primary_ = needs_others(answer) ? std::optional(answer) : std::nullopt;
  if (!primary_) heard_.clear();
}

// A search for new links reads all sockets of the server, so it is rare unless a decision is due.
bool IsolationMeter::update_heard(const ReadLinks& read_links, bool must_search, Time now) {
  const auto peers = static_cast<std::size_t>(*primary_->cluster_size - 1);
  const bool may_search = must_search || now >= next_search_;
  auto links = read_links(may_search ? peers : 0);
  if (!links) return false;
  if (std::cmp_greater_equal(std::ranges::count_if(*links, &GaleraLink::is_alive), peers)) heard_.resize(peers);
  if (may_search) next_search_ = now + std::chrono::seconds(heard_.empty() ? 10 : 2);
  std::ranges::sort(*links, {}, &GaleraLink::silent_for);
  for (std::size_t i = 0; i < std::min(heard_.size(), links->size()); ++i) {
    heard_[i] = std::max(heard_[i], now - (*links)[i].silent_for);
  }
  return true;
}

bool IsolationMeter::is_in_doubt(Time now) const {
  if (quorum_lost_ && !dropped_) return true;
  if (!primary_ || heard_.empty() || dropped_) return false;
  // Peers send every second. An ordinary poll takes up to three seconds, with the pause before it.
  const Time dropped = heard_.front() + *primary_->suspect_timeout;
  const Time begins = std::max(heard_.front() + std::chrono::seconds(2), dropped - std::chrono::seconds(3));
  return now >= begins && now <= dropped + kUntilCertain;
}

}  // namespace plan::watch
