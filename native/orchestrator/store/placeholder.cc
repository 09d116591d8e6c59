#include "orchestrator/store/placeholder.h"

#include <filesystem>
#include <fstream>
#include <string_view>

#include "base/files.h"
#include "orchestrator/store/draft.h"

namespace plan::orchestrator {

namespace {

constexpr std::string_view kFirstLine = "The store of plan-orchestrator is in PostgreSQL.\n";
constexpr std::string_view kRest = "This file keeps the daemon from beginning an empty SQLite store by mistake.\n"
                                   "'plan-orchestrator move-store sqlite' moves the store here.\n";

}  // namespace

LocalStore find_local_store(const std::string& path) {
  std::error_code failed;
  if (!std::filesystem::exists(path, failed) && !failed) return LocalStore::none;
  return plan::read_file(path, kFirstLine.size()) == kFirstLine ? LocalStore::placeholder : LocalStore::sqlite;
}

Status write_placeholder(const std::string& path) {
  auto draft = Draft::create(path);
  if (!draft) return draft.error();
  std::ofstream file(draft->name());
  file << kFirstLine << kRest;
  file.close();
  if (!file) return file_error(draft->name());
  if (auto done = draft->give_to_owner_of_directory(); !done) return done;
  return draft->place();
}

}  // namespace plan::orchestrator
