// Replaces pwrite() in mariadbd. Galera stores a write set in the gcache before InnoDB commits it, but syncs that file
// only when it stops. A sync before each write to InnoDB's log keeps the order on the disk, too.
//
// GALERA_DURABLE_GCACHE names the gcache. No descriptor is remembered, so both files may be replaced at any time.
#include <array>
#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

// The programs of a state transfer inherit the library, and mariadb-backup writes a log of the same name.
const char* gcache_of_server() {
  const std::string_view program = program_invocation_short_name;
  return program.starts_with("mariadbd") || program.starts_with("mysqld") ? std::getenv("GALERA_DURABLE_GCACHE")
                                                                          : nullptr;
}

const char* const kGcache = gcache_of_server();

// While InnoDB resizes its log, it also writes ib_logfile101.
bool is_redo_log(int descriptor) {
  std::array<char, 32> link{};
  std::array<char, 1024> path{};
  std::snprintf(link.data(), link.size(), "/proc/self/fd/%d", descriptor);
  if (::readlink(link.data(), path.data(), path.size() - 1) < 0) return false;
  const char* name = std::strrchr(path.data(), '/');
  return name != nullptr && std::string_view(name).starts_with("/ib_logfile");
}

// A new server can write its log before Galera has created the gcache.
void sync_gcache() {
  static std::atomic_flag has_warned;
  const int file = ::open(kGcache, O_RDONLY | O_CLOEXEC);
  const bool failed = file < 0 ? errno != ENOENT : ::fdatasync(file) != 0;
  if (failed && !has_warned.test_and_set()) {
    std::fprintf(stderr, "galera-durable-gcache: cannot sync %s (%s), so a power cut may need full transfers\n",
                 kGcache, std::strerror(errno));
  }
  if (file >= 0) ::close(file);
}

ssize_t write_after_gcache(int descriptor, const void* data, size_t size, off64_t offset) {
  const int error = errno;
  if (kGcache != nullptr && is_redo_log(descriptor)) sync_gcache();
  errno = error;
  return ::syscall(SYS_pwrite64, descriptor, data, size, offset);
}

}  // namespace

extern "C" {

[[gnu::visibility("default")]] ssize_t pwrite(int descriptor, const void* data, size_t size, off_t offset) {
  return write_after_gcache(descriptor, data, size, offset);
}

[[gnu::visibility("default")]] ssize_t pwrite64(int descriptor, const void* data, size_t size, off64_t offset) {
  return write_after_gcache(descriptor, data, size, offset);
}
}
