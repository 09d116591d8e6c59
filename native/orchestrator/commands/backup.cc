#include "orchestrator/commands/backup.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "base/descriptor.h"
#include "orchestrator/commands/common.h"
#include "orchestrator/http/control_client.h"
#include "orchestrator/store/draft.h"
#include "orchestrator/store/files.h"
#include "orchestrator/store/placeholder.h"
#include "orchestrator/store/sqlite.h"
#include "orchestrator/store/sqlite_copy.h"
#include "orchestrator/witness.h"

namespace plan::orchestrator {

namespace {

namespace fs = std::filesystem;
using postgres::Database;

std::string describe_file(const std::string& path, std::uint64_t epoch, std::uint64_t clusters) {
  return describe_store(path, epoch, clusters) + ", " + std::to_string(fs::file_size(path)) + " bytes\n";
}

// Only the daemon can read a SQLite store, because it keeps the file locked.
Result<Draft> copy_from_daemon(const Config& config, const std::string& file) {
  if (config.control.empty()) {
    return Error{"config.control", "a backup needs the daemon's 'control' socket, but the configuration has none"};
  }
  auto draft = Draft::create(file);
  if (!draft) return draft;
  const Descriptor copy(::open(draft->name().c_str(), O_WRONLY | O_CLOEXEC | O_NOFOLLOW));
  if (!copy.valid()) return file_error(draft->name());
  const auto done = http::download(config.control, "/plan/v1/backup", copy.get());
  if (!done) return done.error();
  return draft;
}

Result<Draft> copy_from_postgres(const Config& config, const std::string& file) {
  auto database = open_database(config, Database::Schema::must_exist);
  if (!database) return database.error();
  const auto snapshot = database->load();
  if (!snapshot) return snapshot.error();
  if (!snapshot->state.closed.empty()) {
    return Error{"store.closed", "the store in PostgreSQL is closed: " + snapshot->state.closed};
  }
  const auto copy = write_sqlite_copy(snapshot->contents, file);
  if (!copy) return copy.error();
  return Draft(file, *copy);
}

// 0 if there is no store, or it cannot be read.
std::uint64_t epoch_of_store(const std::string& path) {
  if (find_local_store(path) != LocalStore::sqlite) return 0;
  const auto store = open_sqlite(path, {});
  if (!store) return 0;
  const auto contents = (*store)->load();
  return contents ? contents->epoch : 0;
}

// With its log, which is there after a crash or damage. Returns the line for people.
Result<std::string> put_aside(const std::string& path) {
  if (find_local_store(path) != LocalStore::sqlite) return std::string();
  const std::string aside = name_for_replaced(path);
  for (const char* ending : {"-wal", ""}) {
    if (!fs::exists(path + ending)) continue;
    if (std::rename((path + ending).c_str(), (aside + ending).c_str()) != 0) return file_error(path + ending);
  }
  return "the previous store is kept as " + aside + "\n";
}

Result<std::string> restore_to_sqlite(const Config& config, const std::string& file) {
  const auto lock = StoreLock::take(config.store);
  if (!lock) {
    return Error{lock.error().code, lock.error().message,
                 "Stop the daemon first, and its socket, which would start it."};
  }
  auto contents = read_sqlite_copy(file, config.store);
  if (!contents) return contents.error();
  const auto witness = FileWitness::open(config.witness);
  if (!witness) return witness.error();
  advance(*contents, std::max(epoch_of_store(config.store), witness->epoch()), true);
  const auto copy = write_sqlite_copy(*contents, config.store);
  if (!copy) return copy.error();
  Draft draft(config.store, *copy);
  if (auto done = draft.give_to_owner_of_directory(); !done) return done.error();
  const auto aside = put_aside(config.store);
  if (!aside) return aside.error();
  if (auto done = draft.place(); !done) return done.error();
  return describe_file(config.store, contents->epoch, contents->declarations.size()) + *aside + kRollbackNotice;
}

Result<std::string> restore_to_postgres(const Config& config, const std::string& file, bool force) {
  const std::string restoring = "a backup is being restored; if that was interrupted, run the command again";
  if (find_local_store(config.store) == LocalStore::sqlite) {
    return Error{"store.unmoved", "PostgreSQL is configured, but there is a SQLite store at " + config.store,
                 "Run 'plan-orchestrator move-store postgresql' first, or remove 'postgresql' from the configuration."};
  }
  auto contents = read_sqlite_copy(file, config.store);
  if (!contents) return contents.error();
  const auto witness = FileWitness::open(config.witness);
  if (!witness) return witness.error();
  auto database = open_database(config, Database::Schema::create);
  if (!database) return database.error();
  const auto state = database->state();
  if (!state) return state.error();
  if (!force && !state->closed.empty() && state->closed != restoring) {
    return Error{"store.closed", "the store in PostgreSQL is closed: " + state->closed,
                 "If no orchestrator uses that other store, repeat the command with --force."};
  }
  auto store = ClosedStore::close(config, *database, *state, restoring);
  if (!store) return store.error();
  const auto lines = store->replace(std::move(contents).value(), witness->epoch(), true);
  if (!lines) return lines.error();
  if (auto done = store->reopen(); !done) return done.error();
  return *lines + kRollbackNotice;
}

}  // namespace

Result<std::string> back_up(const Config& config, const std::string& file, bool force) {
  if (!force && fs::exists(file)) return Error{"backup.exists", file + " already exists", "Use --force to replace it."};
  auto draft = config.postgresql ? copy_from_postgres(config, file) : copy_from_daemon(config, file);
  if (!draft) return draft.error();
  const auto found = inspect_sqlite(draft->name());
  if (!found) return found.error();
  if (auto done = draft->place(); !done) return done.error();
  return describe_file(file, found->epoch, found->clusters);
}

Result<std::string> restore(const Config& config, const std::string& file, bool force) {
  return config.postgresql ? restore_to_postgres(config, file, force) : restore_to_sqlite(config, file);
}

}  // namespace plan::orchestrator
