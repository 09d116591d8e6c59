#include "orchestrator/store/postgres/database.h"

#include "orchestrator/store/contents.h"
#include "orchestrator/store/postgres/schema.h"

namespace plan::orchestrator::postgres {

namespace {

constexpr const char* kState = R"sql(
  SELECT schema_version, store_id, epoch, commits, (SELECT count(*) FROM plan_orchestrator.declarations), system_id,
         timeline, term, closed, digest IS NOT NULL, version, digest, host
  FROM plan_orchestrator.store LEFT JOIN plan_orchestrator.declared USING (single_row)
)sql";

// An orchestrator that was killed and started again has two rows for a moment.
constexpr const char* kLiveOrchestrators = R"sql(
  SELECT DISTINCT ON (name) name, version, live.term = store.term AS active
  FROM plan_orchestrator.live_orchestrators live, plan_orchestrator.store
  ORDER BY name, active DESC, seen_at DESC
)sql";

// A commit is one statement, but a client can stall between its Execute and Sync messages. The server then keeps the
// locks, and none of its timeouts applies.
constexpr const char* kEndStuckSessions = R"sql(
  SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
  WHERE usename = current_user AND datname = current_database() AND pid <> pg_backend_pid()
    AND xact_start < clock_timestamp() - $1 * interval '1 second'
    AND pid IN (SELECT pid FROM pg_locks
                WHERE granted AND mode IN ('RowShareLock', 'RowExclusiveLock')
                  AND relation IN ('plan_orchestrator.store'::regclass, 'plan_orchestrator.orchestrators'::regclass,
                                   'plan_orchestrator.declared'::regclass))
)sql";

constexpr const char* kDeleteContents = R"sql(
  DELETE FROM plan_orchestrator.declarations; DELETE FROM plan_orchestrator.processes;
  DELETE FROM plan_orchestrator.conversations; DELETE FROM plan_orchestrator.receipts;
  DELETE FROM plan_orchestrator.messages; DELETE FROM plan_orchestrator.dead_letters;
  DELETE FROM plan_orchestrator.events
)sql";

std::uint64_t whole_seconds(std::chrono::seconds time) { return static_cast<std::uint64_t>(time.count()); }

Result<bool> has_schema(Connection& connection) {
  const auto row = connection.query("SELECT to_regclass('plan_orchestrator.store') IS NOT NULL");
  if (!row) return row.error();
  return row->flag(0, 0);
}

Status create_schema(Connection& connection) {
  auto created = connection.run_script(kCreateSchema);
  if (created) return created;
  const auto exists = has_schema(connection);  // another orchestrator may have been faster
  return exists && *exists ? Status(Done{}) : created;
}

Error no_store(const Connection& connection) {
  return Error{"store.open", connection.name() + " has no store in this database", "Check 'postgresql.database'."};
}

}  // namespace

Result<Database> Database::open(Primary primary, Timeout timeout, Schema schema) {
  Database database(std::move(primary));
  Connection& connection = database.connection();
  connection.set_timeout(std::move(timeout));
  const auto exists = has_schema(connection);
  if (!exists) return exists.error();
  if (!*exists && schema == Schema::must_exist) return no_store(connection);
  if (!*exists) {
    if (auto done = create_schema(connection); !done) return done.error();
  }
  const auto row = connection.query("SELECT (SELECT schema_version FROM plan_orchestrator.store)");
  if (!row) return row.error();
  if (auto done = database.check_version(row->number(0, 0)); !done) return done.error();
  return database;
}

Status Database::check_version(std::uint64_t version) const {
  if (version == kSchemaVersion) return Done{};
  if (version == 0) {
    return Error{"store.damaged", connection().name() + ": the table plan_orchestrator.store is empty",
                 "Drop the schema plan_orchestrator, and restore a backup."};
  }
  return Error{"store.newer",
               "the store in " + connection().name() + " was written by a newer version (schema " +
                   std::to_string(version) + ", this version supports " + std::to_string(kSchemaVersion) + ")",
               "Upgrade this orchestrator; a store cannot be downgraded."};
}

Result<StoreState> Database::state() {
  const auto row = connection().query(kState);
  if (!row) return row.error();
  if (auto done = check_version(row->size() == 0 ? 0 : row->number(0, 0)); !done) return done.error();
  StoreState state{.store_id = row->text(0, 1),
                   .epoch = row->number(0, 2),
                   .commits = row->number(0, 3),
                   .clusters = row->number(0, 4),
                   .written_on = {row->number(0, 5), row->number(0, 6)},
                   .term = row->text(0, 7),
                   .closed = row->text(0, 8),
                   .declared = std::nullopt};
  if (row->flag(0, 9)) state.declared = DeclarationSet{row->number(0, 10), row->text(0, 11), row->text(0, 12), ""};
  return state;
}

// ------------------------------------------------------------------------------------------------ the lease

Status Database::heartbeat(const Candidate& candidate) {
  Parameters parameters;
  parameters.text(candidate.instance).text(candidate.name).text(candidate.version).text(candidate.term);
  parameters.number(whole_seconds(candidate.lease));
  return connection().execute("SELECT plan_orchestrator.heartbeat($1, $2, $3, $4, $5)", parameters);
}

Result<std::vector<LiveOrchestrator>> Database::live_orchestrators() {
  const auto rows = connection().query(kLiveOrchestrators);
  if (!rows) return rows.error();
  std::vector<LiveOrchestrator> all;
  all.reserve(static_cast<std::size_t>(rows->size()));
  for (int i = 0; i < rows->size(); ++i) all.push_back({rows->text(i, 0), rows->text(i, 1), rows->flag(i, 2)});
  return all;
}

Result<bool> Database::acquire(const Candidate& candidate, const Birth& birth, bool rolled_back) {
  Parameters parameters;
  parameters.text(candidate.term).text(birth.store_id).number(birth.epoch);
  parameters.number(lineage().system_id).number(lineage().timeline).number(rolled_back ? 1 : 0);
  const auto row = connection().query("SELECT plan_orchestrator.acquire($1, $2, $3, $4, $5, $6)", parameters);
  if (!row) return row.error();
  return row->flag(0, 0);
}

Result<bool> Database::all_terms_start_with(const std::string& prefix) {
  const auto row =
      connection().query("SELECT coalesce(bool_and(starts_with(term, $1)), false) FROM (SELECT DISTINCT ON (name) term"
                         " FROM plan_orchestrator.orchestrators ORDER BY name, seen_at DESC) AS latest",
                         Parameters().text(prefix));
  if (!row) return row.error();
  return row->flag(0, 0);
}

Status Database::accept_switchover(const std::string& term, const StoreState& complete, std::uint64_t epoch_leap) {
  Parameters parameters;
  parameters.text(term).number(complete.commits).number(complete.written_on.timeline);
  parameters.number(lineage().timeline).number(epoch_leap);
  return connection().execute("UPDATE plan_orchestrator.store SET timeline = $4, epoch = epoch + $5"
                              " WHERE term = $1 AND commits = $2 AND timeline = $3",
                              parameters);
}

Status Database::withdraw(const Candidate& candidate) {
  return connection().execute("DELETE FROM plan_orchestrator.orchestrators WHERE instance = $1",
                              Parameters().text(candidate.instance));
}

Result<std::uint64_t> Database::end_stuck_sessions(std::chrono::seconds age) {
  const auto row = connection().query(kEndStuckSessions, Parameters().number(whole_seconds(age)));
  if (!row) return row.error();
  return row->number(0, 0);
}

// ------------------------------------------------------------------------------------------------ declarations

Status Database::publish(const DeclarationSet& set) {
  return connection().execute("SELECT plan_orchestrator.publish($1, $2, $3, $4)",
                              Parameters().number(set.version).text(set.digest).text(set.host).bytes(set.document));
}

Result<DeclarationSet> Database::declared() {
  const auto row = connection().query("SELECT version, digest, host, document FROM plan_orchestrator.declared");
  if (!row) return row.error();
  if (row->size() == 0) return Error{"store.io", connection().name() + ": the declarations have disappeared"};
  return DeclarationSet{row->number(0, 0), row->text(0, 1), row->text(0, 2), row->text(0, 3)};
}

Result<std::vector<std::string>> Database::resources() {
  const auto rows = connection().query("SELECT resource FROM plan_orchestrator.declarations");
  if (!rows) return rows.error();
  std::vector<std::string> all;
  all.reserve(static_cast<std::size_t>(rows->size()));
  for (int i = 0; i < rows->size(); ++i) all.push_back(rows->text(i, 0));
  return all;
}

// ------------------------------------------------------------------------------------------------ the whole store

template <class T>
Result<T> Database::end_transaction(Result<T> outcome) {
  const auto ended = connection().execute(outcome ? "COMMIT" : "ROLLBACK");
  if (outcome && !ended) return ended.error();
  return outcome;
}

Result<Database::Snapshot> Database::read_all() {
  auto found = state();
  if (!found) return found.error();
  if (found->store_id.empty()) return no_store(connection());
  Snapshot snapshot{std::move(found).value(), {}};
  snapshot.contents.store_id = snapshot.state.store_id;
  snapshot.contents.epoch = snapshot.state.epoch;
  snapshot.contents.failed_over = snapshot.state.written_on != lineage();
  if (auto done = read_rows(connection(), snapshot.contents); !done) return done.error();
  return snapshot;
}

Result<Database::Snapshot> Database::load() {
  if (auto done = connection().execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"); !done) return done.error();
  return end_transaction(read_all());
}

// Durable whatever the server's default is: the other copy of the store is given up afterwards.
Status Database::update_own_row(const char* sql, const Parameters& parameters) {
  const std::string durable = std::string(sql) + " RETURNING CASE WHEN current_setting('synchronous_commit') = 'off'"
                                                 " THEN set_config('synchronous_commit', 'on', true) END";
  const auto rows = connection().query(durable.c_str(), parameters);
  if (!rows) return rows.error();
  if (rows->size() == 1) return Done{};
  return Error{"store.busy", connection().name() + ": another command is moving or restoring the store",
               "Run only one at a time."};
}

Status Database::close(const StoreState& seen, const std::string& term, const std::string& reason) {
  return update_own_row("UPDATE plan_orchestrator.store SET term = $1, closed = $2 WHERE closed = $3",
                        Parameters().text(term).text(reason).text(seen.closed));
}

Status Database::reopen(const std::string& term, const std::string& still_closed) {
  return update_own_row("UPDATE plan_orchestrator.store SET closed = $2 WHERE term = $1",
                        Parameters().text(term).text(still_closed));
}

Status Database::write_all(const std::string& term, const Contents& contents) {
  auto done = update_own_row("UPDATE plan_orchestrator.store SET store_id = $2, epoch = $3 WHERE term = $1",
                             Parameters().text(term).text(contents.store_id).number(contents.epoch));
  if (done) done = connection().run_script(kDeleteContents);
  if (!done) return done;
  const auto emptied = state();
  if (!emptied) return emptied.error();
  done = write_rows(connection(), {term, emptied->commits, lineage()}, transaction_with(contents));
  if (!done) return done;
  const auto written = read_all();
  if (!written) return written.error();
  return check_copy(contents, written->contents);
}

Status Database::replace(const std::string& term, const Contents& contents) {
  if (auto done = connection().execute("BEGIN"); !done) return done;
  return end_transaction(write_all(term, contents));
}

}  // namespace plan::orchestrator::postgres
