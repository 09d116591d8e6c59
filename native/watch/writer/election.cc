#include "watch/writer/election.h"

#include <algorithm>
#include <utility>

namespace plan::watch {
namespace {

WriterRow with_challenge(WriterRow row, bool challenged) {
  row.challenged = challenged;
  return row;
}

bool takes_clients(Fitness fitness) { return fitness != Fitness::unfit && fitness != Fitness::leaving; }

bool is_ideal(const Election::Input& input) {
  return input.fitness == Fitness::fit && input.checked == Checked::steadily;
}

// For how long a member leaves an open place to better ones
std::chrono::seconds handicap(Fitness fitness) {
  if (fitness >= Fitness::busy) return {};
  if (fitness == Fitness::damaged || fitness == Fitness::suspect) return Election::kHeadStart + std::chrono::seconds(2);
  return Election::kHeadStart + std::chrono::seconds(fitness == Fitness::doubted ? 1 : 0);
}

}  // namespace

Election::Election(std::chrono::seconds handover_timeout, Probes probes)
    : handover_timeout_(handover_timeout), probes_(std::move(probes)) {}

std::optional<WriterRow> Election::step(const Input& input, Time now) {
  const WriterRow& row = input.row;
  if (!last_step_ || now > *last_step_ + kMaxStepGap) running_since_ = now;
  last_step_ = now;
  if (row != row_) {
    // A challenge and its answer may both fall between two steps, and show only in the version.
    if (!row_ || row.writer != row_->writer) {
      challenges_ = 0;
    } else if (!row.challenged && row.successor == row_->successor && row.offered == row_->offered) {
      ++challenges_;
    }
    row_ = row;
    row_since_ = now;
  }
  const bool vacant = row.writer.node.empty() || input.writer_has_left;
  vacant_since_ = vacant ? std::optional(vacant_since_.value_or(now)) : std::nullopt;
  serving_since_ = serving_since_.value_or(now);
  stands_in_ = input.fitness <= Fitness::doubted && (stands_in_ || row.writer.node != input.self.node);
  has_known_writer_ |= row.version != 0;
  hands_over_ = false;
  auto wanted = decide(input, now);
  proposed_ = wanted;
  if (proposed_) ++proposed_->version;
  return wanted;
}

void Election::step_without_row(Fitness fitness) {
  if (fitness == Fitness::unfit) {
    hands_over_ = false;
    serving_since_.reset();
  }
  if (fitness == Fitness::overloaded && role_ == Role::leaving) role_ = Role::writer;
  if (role_ != Role::writer || !(takes_clients(fitness) || hands_over_)) role_ = Role::other;
  row_.reset();
  vacant_since_.reset();
  proposed_.reset();
}

std::optional<WriterRow> Election::decide(const Input& input, Time now) {
  const WriterRow& row = input.row;
  if (input.fitness == Fitness::unfit) {
    step_without_row(input.fitness);
    return std::nullopt;
  }
  if (row.writer.node == input.self.node) {
    challenges_ = 0;
    const bool stays = row.successor.empty() || row.successor == input.self.member;
    return stays && takes_clients(input.fitness) ? serve(input, now) : leave(input, now);
  }
  if (row.version == 0 && role_ == Role::writer) return WriterRow{0, input.self};  // somebody has dropped the table
  if (role_ == Role::claiming) role_ = Role::other;
  if (role_ == Role::writer || role_ == Role::leaving) {
    role_ = Role::former;
    role_since_ = now;
  }
  if (now >= role_since_ + kGrace) role_ = Role::other;
  return follow(input, now);
}

std::optional<WriterRow> Election::serve(const Input& input, Time now) {
  // A desynced server may have an old row, and so may one that was cut off while proxies found another writer. It knows
  // that the row is current when it has written it.
  const bool may_be_replaced = input.proxies.route_elsewhere || input.proxies.some_missing;
  const bool current = (input.fitness == Fitness::fit && !may_be_replaced) || input.row == proposed_;
  if (current && role_ != Role::writer && role_ != Role::claiming) {
    role_ = std::exchange(displaces_, false) || input.proxies.route_elsewhere ? Role::claiming : Role::writer;
    role_since_ = now;
  }
  if (role_ == Role::claiming) {
    if (now < role_since_ + kClaimTime) return std::nullopt;
    role_ = Role::writer;
  }
  if (role_ == Role::leaving) role_ = Role::former;
  const WriterRow settled{.version = input.row.version, .writer = input.self, .offered = offer(input, now)};
  return role_ == Role::writer && input.row == settled ? std::nullopt : std::optional(settled);
}

Offer Election::offer(const Input& input, Time now) const {
  // After the watcher has restarted or was frozen, the first check may be seconds away.
  const bool unchecked =
      input.checked < Checked::lately && (input.proxies.cut_off || now >= running_since_ + kUntilFirstCheck);
  if (unchecked || input.fitness < Fitness::desynced) return Offer::prompt;
  if (input.fitness == Fitness::desynced) return Offer::to_sound;
  return input.fitness == Fitness::reserve || stands_in_ ? Offer::patient : Offer::none;
}

// No member accepts an offer that it would make itself, so the row cannot go back and forth.
bool Election::accepts_offer(const Input& input, Time now) const {
  const WriterRow& row = input.row;
  if (row.offered == Offer::none || !row.successor.empty() || input.checked != Checked::steadily) return false;
  const auto loses_no_proxy = [&] { return input.proxies.reaching >= probes_.ask_writer(row.writer.url).value_or(0); };
  if (row.offered == Offer::patient) {
    return is_ideal(input) && now >= serving_since_.value_or(now) + kProbation && loses_no_proxy();
  }
  const bool is_better =
      input.fitness == Fitness::fit || input.fitness == Fitness::reserve ||
      (input.fitness == Fitness::doubted && row.offered == Offer::prompt && !input.proxies.all_have_route);
  return is_better && now >= row_since_ + handicap(input.fitness) && loses_no_proxy();
}

std::optional<WriterRow> Election::leave(const Input& input, Time now) {
  const WriterRow& row = input.row;
  const auto keep_row = [&] { return row.challenged ? std::optional(with_challenge(row, false)) : std::nullopt; };
  const bool forced = row.forced || input.proxies.cut_off || input.must_stop;
  hands_over_ = true;
  if (role_ != Role::leaving && role_ != Role::former) {
    role_ = Role::writer;
    if (input.proxies.any() && !forced && (!probes_.is_calm() || now < next_attempt_)) return keep_row();
    role_ = Role::leaving;
    role_since_ = last_write_ = now;
  }
  if (role_ == Role::leaving) {
    if (!clients_have_left(input, forced, now)) return keep_row();
    role_ = Role::former;  // also if the write fails: a challenge then moves the writer
    role_since_ = now;
  }
  return WriterRow{.version = row.version, .successor = row.successor};
}

// Makes it the writer again if a session outlasts the timeout and must not be cut.
bool Election::clients_have_left(const Input& input, bool forced, Time now) {
  if (!input.only_proxies && probes_.has_local_writes()) last_write_ = now;
  const bool quiet = input.only_proxies || now >= std::min(last_write_ + kQuiet, role_since_ + handover_timeout_);
  const Closing closing = forced ? Closing::final : Closing::tentative;
  // A client that is disconnected too early would be sent here again.
  if (!input.proxies.any() || (!input.proxies.route_here && probes_.close_sessions(closing))) return quiet;
  if (now < role_since_ + (forced ? kMinClosingTime : std::max(handover_timeout_, kMinClosingTime))) return false;
  if (forced) {
    probes_.close_sessions(Closing::cut);
  } else {
    role_ = Role::writer;
    next_attempt_ = now + kUntilNextAttempt;
  }
  return forced;
}

std::optional<WriterRow> Election::follow(const Input& input, Time now) {
  if (input.checked == Checked::never || !takes_clients(input.fitness)) return std::nullopt;
  WriterRow row = input.row;
  const WriterRow claim{row.version, input.self};
  const auto delay = handicap(input.fitness) + (input.proxies.some_missing ? kProxyHandicap : Time::duration());
  if (vacant_since_) {
    displaces_ = false;
    displaced_at_.reset();
    // After a power cut no member has been checked steadily yet, but a galera::haproxy is known to come again.
    const bool is_reached = input.fitness == Fitness::fit && input.proxies.any() && !input.proxies.some_missing;
    const bool first = row.version == 0 ? !has_known_writer_ : is_ideal(input) || is_reached;
    const bool preferred = row.successor.empty() ? first : row.successor == input.self.member;
    // A server that leaves does not change the row, but its health port stops confirming it.
    const bool due = preferred || now >= std::max(row_since_, last_confirmed_) + kHeadStart;
    // Galera may take longer than the head start to notice a crash, so the handicap counts from its new view.
    const bool may_claim = row.successor == input.self.member || now >= *vacant_since_ + delay;
    return due && may_claim ? std::optional(claim) : std::nullopt;
  }
  if (row.challenged) {
    if (now < row_since_ + kAnswerTime + delay) return std::nullopt;
    // A lock may have kept the writer from answering.
    displaces_ = input.proxies.any();
    displaced_at_ = now;
    return is_confirmed(input) ? with_challenge(row, false) : claim;
  }
  if (!accepts_offer(input, now)) {
    if (should_challenge(input, now)) return with_challenge(row, true);
    if (!should_take_over(input, now)) return std::nullopt;
  }
  row.successor = input.self.member;
  return row;
}

bool Election::is_confirmed(const Input& input) {
  writers_proxies_ = 0;
  if (input.only_proxies && input.proxies.all_have_route && !input.row.forced) return true;
  const auto answer = probes_.ask_writer(input.row.writer.url);
  writers_proxies_ = answer.value_or(0);
  return answer.has_value();
}

// Each such move gains a proxy, and an offer loses none, so the row cannot go back and forth.
bool Election::should_take_over(const Input& input, Time now) {
  const bool is_sound = input.fitness == Fitness::fit || input.fitness == Fitness::reserve;
  const bool gains =
      !input.proxies.all_have_route && writers_proxies_ != 0 && input.proxies.reaching > writers_proxies_;
  if (!is_sound || !gains || !input.row.successor.empty()) better_since_ = now;
  return now >= std::max(row_since_, better_since_) + Proxies::kTolerance + handicap(input.fitness);
}

bool Election::should_challenge(const Input& input, Time now) {
  if (is_confirmed(input)) {
    last_confirmed_ = now;
    challenges_ = 0;
  }
  return now >= std::max(row_since_, last_confirmed_) + (challenges_ == 0 ? kUntilChallenge : kUntilNextChallenge);
}

}  // namespace plan::watch
