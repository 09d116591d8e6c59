#include "transport/store_record.h"

#include <sys/stat.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "base/files.h"

namespace plan::transport {
namespace {

constexpr std::string_view kShared = "; shared";

std::optional<Error> write_record(const std::string& path, const StoreIdentity& store) {
  const auto directory = std::filesystem::path(path).parent_path();
  const std::string text = store.id + std::string(store.shared ? kShared : "") + "\n";
  const auto failure = [](const std::string& cause) {
    return Error{"transport.store_file", "cannot record the orchestrator's store: " + cause,
                 "check the disk; until then this member may not fail over to a standby orchestrator"};
  };
  if (::mkdir(directory.c_str(), 0700) != 0 && errno != EEXIST) {
    return failure("cannot create the directory of " + path + ": " + std::generic_category().message(errno));
  }
  // The watcher and an agent run may write at the same time.
  if (const Status written = write_atomically(path, text, {.several_writers = true}); !written) {
    return failure(written.error().message);
  }
  return std::nullopt;
}

}  // namespace

StoreIdentity StoreIdentity::parse(std::string_view header) {
  const auto id = header.substr(0, header.find(';'));
  return {std::string(id), !id.empty() && header.substr(id.size()).starts_with(kShared)};
}

void StoreRecord::reload() {
  if (unwritten_) return;
  std::ifstream file(path_);
  std::string line;
  known_ = std::getline(file, line) ? std::optional(StoreIdentity::parse(line)) : std::nullopt;
}

Status StoreRecord::accept(const StoreIdentity& store, const std::string& url, bool first) {
  reload();
  const bool bound = known_ && known_->shared;
  if ((bound && store.id != known_->id) || (known_ && !bound && !first)) {
    return Error{"transport.other_store", url + " has another store than the one that this member's cluster is in",
                 "all orchestrators of a cluster must use the same PostgreSQL database. If the old store is gone for "
                 "good and no orchestrator runs on it, remove " +
                     path_ + " on each member"};
  }
  if (!first && !store.shared) {
    return Error{"transport.other_store", url + " is no standby: its store is not shared",
                 "an orchestrator with a SQLite store must be the first or only address of its members"};
  }
  if (known_ != store || unwritten_) unwritten_ = write_record(path_, store);
  known_ = store;
  return Done{};
}

}  // namespace plan::transport
