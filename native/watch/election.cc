#include "watch/election.h"

#include <algorithm>
#include <utility>

namespace plan::watch {
namespace {

WriterRow with_challenge(WriterRow row, bool challenged) {
  row.challenged = challenged;
  return row;
}

bool takes_clients(Fitness fitness) { return fitness != Fitness::unfit && fitness != Fitness::leaving; }

}  // namespace

Election::Election(std::chrono::seconds handover_timeout, Probes probes)
    : handover_timeout_(handover_timeout), probes_(std::move(probes)) {}

std::optional<WriterRow> Election::step(const Input& input, Time now) {
  const WriterRow& row = input.row;
  first_step_ = std::min(first_step_, now);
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
  auto wanted = decide(input, now);
  proposed_ = wanted;
  if (proposed_) ++proposed_->version;
  return wanted;
}

void Election::step_without_row(Fitness fitness) {
  if (role_ != Role::writer || !takes_clients(fitness)) role_ = Role::other;
  row_.reset();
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
    return stays && takes_clients(input.fitness) ? serve(input, now) : leave(row, now);
  }
  if (role_ == Role::writer || role_ == Role::leaving) {
    role_ = Role::former;
    role_since_ = now;
  }
  if (now >= role_since_ + kGrace) role_ = Role::other;
  return follow(input, now);
}

std::optional<WriterRow> Election::serve(const Input& input, Time now) {
  // A desynced server may have an old row. It knows that the row is current when it has written it.
  if (input.fitness == Fitness::fit || input.row == proposed_) role_ = Role::writer;
  if (role_ == Role::leaving) role_ = Role::former;
  // After a restart of the watcher, the first check may be seconds away.
  const bool unchecked = input.checked < Checked::lately && now >= first_step_ + kUntilFirstCheck;
  const WriterRow settled{
      .version = input.row.version, .writer = input.self, .offered = unchecked || input.fitness == Fitness::reserve};
  return role_ == Role::writer && input.row == settled ? std::nullopt : std::optional(settled);
}

std::optional<WriterRow> Election::leave(const WriterRow& row, Time now) {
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
  if (input.checked == Checked::never || !takes_clients(input.fitness)) return std::nullopt;
  WriterRow row = input.row;
  const WriterRow claim{row.version, input.self};
  const bool ideal = input.fitness == Fitness::fit && input.checked == Checked::steadily;
  if (row.writer.node.empty() || input.writer_has_left) {
    const bool preferred = row.successor.empty() ? ideal || row.version == 0 : row.successor == input.self.member;
    // A server that leaves does not change the row, but its health port stops confirming it.
    const bool due = preferred || now >= std::max(row_since_, last_confirmed_) + kHeadStart;
    return due ? std::optional(claim) : std::nullopt;
  }
  if (row.challenged) {
    if (now < row_since_ + kAnswerTime) return std::nullopt;
    // A lock may have kept the writer from answering.
    return probes_.confirms_writer(row.writer.url) ? with_challenge(row, false) : claim;
  }
  if (row.offered && row.successor.empty() && ideal) {
    row.successor = input.self.member;
    return row;
  }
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
