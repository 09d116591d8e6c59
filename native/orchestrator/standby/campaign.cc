#include "orchestrator/standby/campaign.h"

#include <algorithm>
#include <utility>

#include "orchestrator/standby/declaration_set.h"
#include "orchestrator/store/contents.h"
#include "orchestrator/store/placeholder.h"
#include "orchestrator/store/postgres/store.h"

namespace plan::orchestrator {

namespace {

using postgres::Database;

// A commit blocks the server's thread, and systemd's watchdog allows 30 seconds.
constexpr std::chrono::seconds kLongestCommit{20};

Error unmoved_store(const std::string& path) {
  return Error{"store.unmoved", "PostgreSQL is configured, but there is a SQLite store at " + path,
               "Run 'plan-orchestrator move-store postgresql'. To use the SQLite store instead, remove 'postgresql' "
               "from the configuration."};
}

Error old_primary(const postgres::Connection& connection, std::uint64_t timeline, std::uint64_t newest) {
  return Error{"store.stale",
               connection.name() + " is an old primary: it has timeline " + std::to_string(timeline) +
                   ", but timeline " + std::to_string(newest) + " was in use",
               "Make the new primary reachable. If it is gone for good, restart plan-orchestrator."};
}

}  // namespace

Campaign::Campaign(CampaignOptions options)
    : options_(std::move(options)),
      candidate_{random_id(), options_.name, options_.version, random_id(), options_.settings.lease} {}

std::unique_ptr<Store> Campaign::round(const postgres::DeclarationSet& own) {
  if (report_.lease != nullptr && !report_.lease->valid()) resign(std::nullopt);
  if (Clock::now() < paused_until_) return nullptr;
  std::unique_ptr<Store> acquired;
  auto done = try_round(own, acquired);
  if (!done && done.error().code == "store.busy" && database_) {
    const auto ended = database_->end_stuck_sessions(candidate_.lease);
    if (ended) report_.ended_sessions += *ended;
    done = ended ? try_round(own, acquired) : ended.error();
  }
  if (done) {
    report_.problem.reset();
    return acquired;
  }
  // Each failed login is an entry in the server's log, and may count towards a lockout.
  resign(done.error(), done.error().code == "store.login" ? candidate_.lease : std::chrono::seconds(0));
  if (done.error().code != "store.busy" && done.error().code != "store.closed") database_.reset();
  return nullptr;
}

void Campaign::resign(std::optional<Error> problem, std::chrono::seconds pause) {
  if (report_.lease != nullptr) report_.lease->end();
  report_.lease.reset();
  report_.problem = std::move(problem);
  report_.orchestrators.clear();
  candidate_.term = random_id();  // also when an acquisition had an unknown outcome
  paused_until_ = Clock::now() + pause;
}

Status Campaign::withdraw() {
  resign(std::nullopt);
  return database_ ? database_->withdraw(candidate_) : Done{};
}

Status Campaign::try_round(const postgres::DeclarationSet& own, std::unique_ptr<Store>& acquired) {
  if (find_local_store(options_.local_store) == LocalStore::sqlite) return unmoved_store(options_.local_store);
  if (auto done = database_ ? check_primary() : connect(); !done) return done;
  const auto state = renew();
  if (!state) return state.error();
  if (auto done = share_declarations(own, *state); !done) return done;
  if (auto done = follow(*state); !done) return done;
  const auto promotion = judge_promotion(*state);
  if (!promotion) return promotion.error();
  auto live = database_->live_orchestrators();
  if (!live) return live.error();
  report_.orchestrators = std::move(live).value();
  if (std::ranges::any_of(report_.orchestrators, &postgres::LiveOrchestrator::active)) return Done{};
  if (report_.lease != nullptr || *promotion == Promotion::undecided) return Done{};
  auto store = take_over(*state, *promotion);
  if (!store) return store.error();
  acquired = std::move(store).value();
  return Done{};
}

Status Campaign::connect() {
  auto primary = postgres::find_primary(options_.settings);
  if (!primary) return primary.error();
  if (newest_.supersedes(primary->lineage)) {
    return old_primary(*primary->connection, primary->lineage.timeline, newest_.timeline);
  }
  newest_ = primary->lineage;
  const auto lease_is_over = [this] { return report_.lease != nullptr && !report_.lease->valid(); };
  auto opened = Database::open(std::move(primary).value(), {candidate_.lease, lease_is_over}, Database::Schema::create);
  if (!opened) return opened.error();
  database_.emplace(std::move(opened).value());
  connected_ = Clock::now();
  next_search_ = Clock::now() + candidate_.lease / 2;
  return Done{};
}

// A proxy may have switched servers behind the connection, or another host may have been promoted while this one still
// accepts writes.
Status Campaign::check_primary() {
  const std::string name = database_->connection().name();
  const auto lineage = postgres::identify(database_->connection());
  if (!lineage) return lineage.error();
  if (*lineage != database_->lineage()) return Error{"store.unreachable", name + " has failed over"};
  if (search_.valid() && search_.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
    const auto other = search_.get();  // a failure concerns the other hosts only: this one has just answered
    next_search_ = Clock::now() + candidate_.lease / 2;
    if (other && other->lineage.supersedes(*lineage)) {
      newest_ = other->lineage;
      switchover_.forget();  // two servers accept writes
      return Error{"store.unreachable", name + " is an old primary: " + other->connection->name() + " was promoted"};
    }
  }
  if (!search_.valid() && options_.settings.hosts.size() > 1 && Clock::now() >= next_search_) {
    search_ = std::async(std::launch::async, postgres::find_primary, options_.settings);
  }
  return Done{};
}

Result<postgres::StoreState> Campaign::renew() {
  renewed_ = Clock::now();
  if (auto done = database_->heartbeat(candidate_); !done) return done.error();
  auto state = database_->state();
  if (!state) return state;
  if (!state->closed.empty()) {
    switchover_.forget();
    return Error{"store.closed", "the store in " + database_->connection().name() + " is closed: " + state->closed};
  }
  if (report_.lease == nullptr) return state;
  if (state->term != candidate_.term || has_lost_commits(*state)) {
    resign(std::nullopt);
    return renew();  // with the new term
  }
  report_.lease->extend(renewed_ + candidate_.lease);
  return state;
}

Status Campaign::share_declarations(const postgres::DeclarationSet& own, const postgres::StoreState& state) {
  const auto& stored = state.declared;
  const bool newer = !stored || (own.version > stored->version && own.digest != stored->digest);
  if (newer) {
    const auto previous = stored ? database_->declared() : DeclarationSet{};
    if (!previous) return previous.error();
    if (auto done = database_->publish(keep_foreign_clusters(own, *previous)); !done) return done;
  } else if (report_.declared != nullptr && report_.declared->digest == stored->digest) {
    return Done{};
  }
  auto set = database_->declared();
  if (!set) return set.error();
  report_.declared = std::make_shared<const postgres::DeclarationSet>(std::move(set).value());
  return Done{};
}

// The same timeline can lose commits, too: a disk snapshot is put back, or the server runs without fsync.
bool Campaign::has_lost_commits(const postgres::StoreState& state) const {
  return state.store_id == latest_.store_id && state.epoch <= latest_.epoch && state.commits < latest_.commits;
}

// A standby keeps its witness up to date, too, so that it notices a store that was lost.
Status Campaign::follow(const postgres::StoreState& state) {
  if (report_.resources == nullptr || report_.resources->size() != state.clusters || report_.epoch != state.epoch) {
    auto resources = database_->resources();
    if (!resources) return resources.error();
    report_.resources = std::make_shared<const std::vector<std::string>>(std::move(resources).value());
  }
  report_.store_id = state.store_id;
  report_.epoch = state.epoch;
  if (!has_lost_commits(state)) latest_ = state;
  switchover_.observe(state, database_->lineage(), report_.lease != nullptr);
  return Done{};
}

// The other orchestrators have one lease to find the new primary.
Result<Campaign::Promotion> Campaign::judge_promotion(const postgres::StoreState& state) {
  const bool writing = switchover_.is_writing();  // first: afterwards the count of commits is final
  const auto voucher = switchover_.voucher(state, database_->lineage());
  if (report_.lease != nullptr || !voucher) return Promotion::none_or_lossy;
  if (!writing && !candidate_.term.starts_with(*voucher)) {
    candidate_.term = *voucher + random_id();
    if (auto done = database_->heartbeat(candidate_); !done) return done.error();
  }
  const auto unanimous = database_->all_terms_start_with(*voucher);
  if (!unanimous) return unanimous.error();
  if (*unanimous) return Promotion::lossless;
  return Clock::now() < connected_ + candidate_.lease ? Promotion::undecided : Promotion::none_or_lossy;
}

// Null if another orchestrator was faster. The store gets a connection of its own, for the server's thread.
Result<std::unique_ptr<Store>> Campaign::take_over(const postgres::StoreState& state, Promotion promotion) {
  auto primary = postgres::connect_to_primary(options_.settings, database_->connection().host());
  if (!primary) return primary.error();
  if (primary->lineage != database_->lineage()) {
    return Error{"store.unreachable", primary->connection->name() + " has failed over"};
  }
  auto opened = Database::open(std::move(primary).value(), {candidate_.lease}, Database::Schema::must_exist);
  if (!opened) return opened.error();
  const auto acquired = opened->acquire(candidate_, new_birth(), has_lost_commits(state));
  if (!acquired) return acquired.error();
  if (!*acquired) return std::unique_ptr<Store>();
  if (state.written_on != opened->lineage()) switchover_.forget();
  // If an old primary comes back, the first member that reaches an orchestrator there causes a rollback (forks.cc).
  if (promotion == Promotion::lossless) {
    if (auto done = opened->accept_switchover(candidate_.term, state, epoch_leap()); !done) return done.error();
  }
  latest_ = state;
  auto lease = std::make_shared<Lease>();
  lease->extend(renewed_ + candidate_.lease);
  report_.lease = lease;
  for (auto& one : report_.orchestrators) one.active = one.name == candidate_.name;
  opened->connection().set_timeout({kLongestCommit, [lease] { return !lease->valid(); }});
  return postgres::make_store(std::move(opened).value(), candidate_.term, options_.local_store,
                              switchover_.count_commits());
}

}  // namespace plan::orchestrator
