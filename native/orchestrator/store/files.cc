#include "orchestrator/store/files.h"

#include <sys/file.h>

#include <cerrno>
#include <cstring>

#include "base/files.h"

namespace plan::orchestrator {

Result<StoreLock> StoreLock::take(const std::string& store) {
  StoreLock lock(open_directory_of(store));
  if (!lock.directory_.valid()) return Error{"store.open", "the directory of the store " + store + ": " + std::strerror(errno)};
  if (::flock(lock.directory_.get(), LOCK_EX | LOCK_NB) == 0) return lock;
  if (errno != EWOULDBLOCK) return Error{"store.open", "locking the directory of the store " + store + ": " + std::strerror(errno)};
  return Error{"store.busy", "another process has locked the directory of the store " + store,
               "Only one daemon, or one 'restore', may use it."};
}

}  // namespace plan::orchestrator
