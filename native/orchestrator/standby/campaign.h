// One orchestrator's dealings with the database, one round at a time. A round blocks, for seconds at most.
#pragma once

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "orchestrator/standby/role.h"
#include "orchestrator/standby/switchover.h"
#include "orchestrator/store/postgres/database.h"

namespace plan::orchestrator {

struct CampaignOptions {
  postgres::Settings settings;
  std::string name, version;  // of this orchestrator
  std::string local_store;    // the key `store`
};

struct CampaignReport {
  std::shared_ptr<Lease> lease;  // null unless this orchestrator holds it; another object for each term
  std::optional<Error> problem;  // why it cannot use the store
  std::string store_id;
  std::uint64_t epoch = 0;
  std::shared_ptr<const std::vector<std::string>> resources;  // of the processes in the store
  std::shared_ptr<const postgres::DeclarationSet> declared;   // the store's set; not null with a lease
  std::vector<postgres::LiveOrchestrator> orchestrators;
  std::uint64_t ended_sessions = 0;  // so far, by Database::end_stuck_sessions()
};

class Campaign {
 public:
  explicit Campaign(CampaignOptions options);

  // `own`: this host's declarations. Returns the store if this round has acquired the lease.
  [[nodiscard]] std::unique_ptr<Store> round(const postgres::DeclarationSet& own);
  // Gives up the lease, if it is held, and stays out of the election for `pause`.
  void resign(std::optional<Error> problem, std::chrono::seconds pause = {});
  // Lets a standby take over at once.
  [[nodiscard]] Status withdraw();

  [[nodiscard]] const CampaignReport& report() const { return report_; }

 private:
  using Clock = Lease::Clock;
  [[nodiscard]] Status try_round(const postgres::DeclarationSet& own, std::unique_ptr<Store>& acquired);
  [[nodiscard]] Status connect();
  [[nodiscard]] Status check_primary();
  [[nodiscard]] Result<postgres::StoreState> renew();
  [[nodiscard]] Status share_declarations(const postgres::DeclarationSet& own, const postgres::StoreState& state);
  [[nodiscard]] Status follow(const postgres::StoreState& state);
  enum class Promotion : std::uint8_t { none_or_lossy, undecided, lossless };
  [[nodiscard]] Result<Promotion> judge_promotion(const postgres::StoreState& state);
  [[nodiscard]] Result<std::unique_ptr<Store>> take_over(const postgres::StoreState& state, Promotion promotion);
  [[nodiscard]] bool has_lost_commits(const postgres::StoreState& state) const;

  CampaignOptions options_;
  postgres::Candidate candidate_;
  CampaignReport report_;
  std::optional<postgres::Database> database_;
  postgres::Lineage newest_;     // of all primaries that this process has seen
  postgres::StoreState latest_;  // the most advanced state that it has seen
  Switchover switchover_;
  Clock::time_point connected_, renewed_, next_search_, paused_until_;
  std::future<Result<postgres::Primary>> search_;  // for a newer primary, while the present one still works
};

}  // namespace plan::orchestrator
