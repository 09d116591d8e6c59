#include "watch/election.h"

#include <algorithm>
#include <utility>

namespace plan::watch {
namespace {

WriterRow with_challenge(WriterRow row, bool challenged) {
  row.challenged = challenged;
  return row;
}

bool takes_clients(Fitness fitness) { return fitness == Fitness::fit || fitness == Fitness::busy; }

}  // namespace

Election::Election(std::chrono::seconds handover_timeout, Probes probes)
    : handover_timeout_(handover_timeout), probes_(std::move(probes)) {}

std::optional<WriterRow> Election::step(const Input& input, Time now) {
  const WriterRow& row = input.row;
  if (row != row_) {
    // A challenge and its answer may both fall between two steps, and show only in the version.
    if (!row_ || row.writer != row_->writer) {
      challenges_ = 0;
    } else if (!row.challenged && row.successor == row_->successor) {
      ++challenges_;
    }
    row_ = row;
    row_since_ = now;
  }
  if (input.fitness == Fitness::unfit) {
    step_without_row(input.fitness);
    return std::nullopt;
  }
  if (row.writer.node == input.self.node) return hold(input, now);
  if (role_ != Role::former || now >= role_since_ + kGrace) role_ = Role::other;
  return follow(input, now);
}

void Election::step_without_row(Fitness fitness) {
  if (role_ != Role::writer || !takes_clients(fitness)) role_ = Role::other;
  row_.reset();
}

std::optional<WriterRow> Election::hold(const Input& input, Time now) {
  const WriterRow& row = input.row;
  challenges_ = 0;
  if (takes_clients(input.fitness) && (row.successor.empty() || row.successor == input.self.member)) {
    role_ = Role::writer;
    const WriterRow settled{row.version, input.self};
    return row == settled ? std::nullopt : std::optional(settled);
  }
  if (role_ == Role::writer || role_ == Role::other) {
    role_ = Role::leaving;
    role_since_ = last_write_ = now;
  }
  if (role_ == Role::leaving) {
    if (probes_.has_local_writes()) last_write_ = now;
    if (now < last_write_ + kQuiet && now < role_since_ + handover_timeout_) {
      return row.challenged ? std::optional(with_challenge(row, false)) : std::nullopt;
    }
    role_ = Role::former;  // also if the write fails: a challenge then moves the writer
    role_since_ = now;
  }
  return WriterRow{.version = row.version, .successor = row.successor};
}

std::optional<WriterRow> Election::follow(const Input& input, Time now) {
  if (!input.checked || !takes_clients(input.fitness)) return std::nullopt;
  const WriterRow& row = input.row;
  const WriterRow claim{row.version, input.self};
  const bool preferred = row.successor.empty() ? input.fitness == Fitness::fit : row.successor == input.self.member;
  if (row.writer.node.empty() || input.writer_has_left) {
    // A server that leaves does not change the row, but its health port stops confirming it.
    const bool due = preferred || now >= std::max(row_since_, last_confirmed_) + kHeadStart;
    return due ? std::optional(claim) : std::nullopt;
  }
  if (row.challenged) return now >= row_since_ + kAnswerTime ? std::optional(claim) : std::nullopt;
  return should_challenge(row, now) ? std::optional(with_challenge(row, true)) : std::nullopt;
}

bool Election::should_challenge(const WriterRow& row, Time now) {
  if (probes_.confirms_writer(row.writer.url)) {
    last_confirmed_ = now;
    challenges_ = 0;
  }
  return now >= std::max(row_since_, last_confirmed_) + (challenges_ == 0 ? kUntilChallenge : kUntilNextChallenge);
}

}  // namespace plan::watch
