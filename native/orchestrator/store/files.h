// The lock on a store's files.
#pragma once

#include <string>
#include <utility>

#include "base/descriptor.h"
#include "base/result.h"

namespace plan::orchestrator {

// Held while the object lives: of all processes, one works with the store. More than SQLite's lock, which goes with the
// file when another one takes its place. It is on the directory, so that there is no file that belongs to the wrong user.
class StoreLock {
 public:
  // Errors: store.busy, store.open.
  [[nodiscard]] static Result<StoreLock> take(const std::string& store);

 private:
  explicit StoreLock(Descriptor directory) : directory_(std::move(directory)) {}
  Descriptor directory_;
};

}  // namespace plan::orchestrator
