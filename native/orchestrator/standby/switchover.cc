#include "orchestrator/standby/switchover.h"

#include <random>

namespace plan::orchestrator {

void Switchover::observe(const postgres::StoreState& state, const postgres::Lineage& lineage, bool active) {
  if (state.written_on != lineage) return;
  // A rollback begins a new epoch, and counts on from fewer commits.
  const bool new_epoch = !seen_ || state.epoch > seen_->epoch;
  if (new_epoch && !active && !is_writing()) own_.reset();
  if (new_epoch || state.commits > seen_->commits) seen_ = state;
}

std::shared_ptr<postgres::CommitCount> Switchover::count_commits() {
  own_ = std::make_shared<postgres::CommitCount>(0);
  return own_;
}

std::optional<std::string> Switchover::voucher(const postgres::StoreState& state,
                                               const postgres::Lineage& lineage) const {
  if (!seen_ || state.store_id != seen_->store_id || state.written_on != seen_->written_on) return std::nullopt;
  if (!lineage.supersedes(state.written_on)) return std::nullopt;
  if (state.epoch < seen_->epoch || state.commits < seen_->commits) return std::nullopt;
  if (own_ != nullptr && state.commits < own_->load()) return std::nullopt;
  return "complete:" + std::to_string(lineage.timeline) + ":" + std::to_string(state.commits) + ":";
}

std::uint64_t epoch_leap() {
  std::random_device source;
  return std::uniform_int_distribution<std::uint64_t>(1U << 16U, 1U << 24U)(source);
}

}  // namespace plan::orchestrator
