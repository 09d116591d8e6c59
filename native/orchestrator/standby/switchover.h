// Tells a lossless switchover of PostgreSQL from a failover, which counts as a rollback of the store (S19).
//
// The new primary cannot know what it has missed, but the orchestrators together do: each knows what it has committed
// or seen on the old one, and does not go back there. One that finds all of that on the new primary vouches for it, by
// a prefix of the term in its heartbeat. The switchover is lossless if all vouch. One that is cut off or was
// restarted does not.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "orchestrator/store/postgres/store.h"

namespace plan::orchestrator {

class Switchover {
 public:
  // `state` was read from a server of `lineage`. `active`: this orchestrator holds the lease.
  void observe(const postgres::StoreState& state, const postgres::Lineage& lineage, bool active);
  // For the store of a new term.
  [[nodiscard]] std::shared_ptr<postgres::CommitCount> count_commits();
  // Nothing is vouched for until the store was observed again.
  void forget() { seen_.reset(); }

  // The store of the last term is still open, and may yet commit.
  [[nodiscard]] bool is_writing() const { return own_.use_count() > 1; }
  // The prefix, if `state` on a newly promoted server has all commits that this orchestrator knows.
  [[nodiscard]] std::optional<std::string> voucher(const postgres::StoreState& state,
                                                   const postgres::Lineage& lineage) const;

 private:
  std::optional<postgres::StoreState> seen_;
  std::shared_ptr<postgres::CommitCount> own_;
};

// Far more than the restarts on an old primary can add, and random enough that two copies never get the same epoch.
[[nodiscard]] std::uint64_t epoch_leap();

}  // namespace plan::orchestrator
