#include "orchestrator/store/postgres/store.h"

#include <optional>
#include <utility>

#include "orchestrator/store/sqlite_copy.h"

namespace plan::orchestrator::postgres {

namespace {

class PostgresStore final : public Store {
 public:
  PostgresStore(Database database, std::string term, std::string local_path, std::shared_ptr<CommitCount> count)
      : database_(std::move(database)),
        term_(std::move(term)),
        local_path_(std::move(local_path)),
        count_(std::move(count)) {}

  Result<Contents> load() override {
    if (failure_) return *failure_;
    auto snapshot = database_.load();
    if (!snapshot) return snapshot.error();
    const bool unchanged = !stored_commits_ || *stored_commits_ == snapshot->state.commits;
    if (snapshot->state.term != term_ || !unchanged) {
      return Error{"store.epoch", database_.connection().name() + ": this orchestrator no longer owns the store"};
    }
    stored_commits_ = snapshot->state.commits;
    return std::move(snapshot->contents);
  }

  Status commit(const Transaction& transaction) override {
    if (failure_) return *failure_;
    if (!stored_commits_) {
      if (const auto loaded = load(); !loaded) return loaded.error();
    }
    auto done = write_rows(database_.connection(), {term_, *stored_commits_, database_.lineage()}, transaction);
    if (done) {
      ++*stored_commits_;
      ++commits_;
      if (count_ != nullptr) count_->store(*stored_commits_);
    } else if (done.error().code != "store.full") {
      failure_ = done.error();
    }
    return done;
  }

  Result<std::string> backup() override {
    const auto contents = load();
    if (!contents) return contents.error();
    return write_sqlite_copy(*contents, local_path_);
  }

  Status keep_alive() override {
    if (failure_) return *failure_;
    auto done = database_.connection().execute("SELECT 1");
    if (!done) failure_ = done.error();
    return done;
  }

  std::uint64_t commits() const override { return commits_; }

 private:
  Database database_;
  std::string term_, local_path_;
  std::shared_ptr<CommitCount> count_;
  std::optional<std::uint64_t> stored_commits_;  // the counter in the database, known after load()
  std::uint64_t commits_ = 0;
  std::optional<Error> failure_;
};

}  // namespace

std::unique_ptr<Store> make_store(Database database, std::string term, std::string local_path,
                                  std::shared_ptr<CommitCount> count) {
  return std::make_unique<PostgresStore>(std::move(database), std::move(term), std::move(local_path), std::move(count));
}

}  // namespace plan::orchestrator::postgres
