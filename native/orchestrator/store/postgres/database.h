// The store's database on the primary: who may write, the shared declarations, and the contents as a whole.
//
// The writer is whoever has its random token, the term, in the store's row. That alone keeps commits safe. The lease
// only decides when another orchestrator may put its own term there: when no live heartbeat carries the present one.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "orchestrator/store/postgres/rows.h"

namespace plan::orchestrator::postgres {

struct Candidate {
  std::string instance;  // random, for the life of the process
  std::string name, version;
  std::string term;  // random, and new after each loss of the lease
  std::chrono::seconds lease{0};
};

struct LiveOrchestrator {
  std::string name, version;
  bool active = false;
};

// All clusters that one host declares.
struct DeclarationSet {
  std::uint64_t version = 0;
  std::string digest, host, document;
  std::vector<std::string> ever_declared{};  // the titles that this host has or once had; not stored
};

struct StoreState {
  std::string store_id;  // empty: there is no store yet
  std::uint64_t epoch = 0, commits = 0, clusters = 0;
  Lineage written_on;
  std::string term;
  std::string closed;                      // why nobody may serve from it; empty if it is open
  std::optional<DeclarationSet> declared;  // without its document
};

class Database {
 public:
  enum class Schema : std::uint8_t { must_exist, create };
  // Errors here and below: those of Connection; store.newer, store.open.
  [[nodiscard]] static Result<Database> open(Primary primary, Timeout timeout, Schema schema);

  [[nodiscard]] Connection& connection() const { return *primary_.connection; }
  [[nodiscard]] const Lineage& lineage() const { return primary_.lineage; }
  [[nodiscard]] Result<StoreState> state();

  [[nodiscard]] Status heartbeat(const Candidate& candidate);
  [[nodiscard]] Result<std::vector<LiveOrchestrator>> live_orchestrators();
  // After a heartbeat. False if the lease is held or the store is closed. Creates the store with `birth` if there is
  // none. `rolled_back`: the caller has seen commits that are gone now, and load() must report that.
  [[nodiscard]] Result<bool> acquire(const Candidate& candidate, const Birth& birth, bool rolled_back);
  // Whether the term of every orchestrator begins like this, live or not. A later instance replaces one of its name.
  [[nodiscard]] Result<bool> all_terms_start_with(const std::string& prefix);
  // After acquire(): load() will not report a failover, unless the store has changed since `complete` was read.
  [[nodiscard]] Status accept_switchover(const std::string& term, const StoreState& complete, std::uint64_t epoch_leap);
  [[nodiscard]] Status withdraw(const Candidate& candidate);
  // Terminates this user's sessions that have held a write lock on the store for longer than `age`, as that of a frozen
  // orchestrator does. Returns how many.
  [[nodiscard]] Result<std::uint64_t> end_stuck_sessions(std::chrono::seconds age);

  [[nodiscard]] Status publish(const DeclarationSet& set);  // unless the stored set is at least as new
  [[nodiscard]] Result<DeclarationSet> declared();
  [[nodiscard]] Result<std::vector<std::string>> resources();  // of all processes in the store

  struct Snapshot {
    StoreState state;
    Contents contents;
  };
  [[nodiscard]] Result<Snapshot> load();

  // For moves and restores. close() makes `term` the writer, and keeps all orchestrators out until reopen(). It fails
  // if somebody else has closed or reopened the store since `seen` was read.
  [[nodiscard]] Status close(const StoreState& seen, const std::string& term, const std::string& reason);
  [[nodiscard]] Status replace(const std::string& term, const Contents& contents);  // reads it back before the commit
  [[nodiscard]] Status reopen(const std::string& term, const std::string& still_closed = "");

 private:
  explicit Database(Primary primary) : primary_(std::move(primary)) {}
  [[nodiscard]] Status check_version(std::uint64_t version) const;
  [[nodiscard]] Result<Snapshot> read_all();
  [[nodiscard]] Status write_all(const std::string& term, const Contents& contents);
  [[nodiscard]] Status update_own_row(const char* sql, const Parameters& parameters);
  template <class T>
  Result<T> end_transaction(Result<T> outcome);

  Primary primary_;
};

}  // namespace plan::orchestrator::postgres
