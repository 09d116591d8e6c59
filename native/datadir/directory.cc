#include "datadir/directory.h"

#include <fcntl.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <system_error>

#include "base/assert.h"

namespace plan::datadir {
namespace {

bool is_missing(int number) { return number == ENOENT || number == ENOTDIR; }

// glibc's setgroups() would change all threads of the process.
bool set_thread_groups(const std::vector<gid_t>& groups) {
  return ::syscall(SYS_setgroups, groups.size(), groups.data()) == 0;
}

}  // namespace

FileError::FileError(std::string_view action, const std::filesystem::path& path, int number)
    : FileError("cannot " + std::string(action) + " " + path.string() + ": " + std::generic_category().message(number),
                number) {}

AsOwner::AsOwner(FileOwner owner) {
  if (::geteuid() != 0 || owner.user == 0) return;
  std::vector<gid_t> groups(static_cast<std::size_t>(::getgroups(0, nullptr)));
  if (::getgroups(static_cast<int>(groups.size()), groups.data()) < 0 || !set_thread_groups({})) {
    throw FileError("give up the groups of", "root");
  }
  groups_of_root_ = std::move(groups);
  ::setfsgid(owner.group);
  ::setfsuid(owner.user);
  // It reports no error, but returns the previous user.
  if (static_cast<uid_t>(::setfsuid(owner.user)) == owner.user) return;
  become_root_again();
  throw FileError("act as", "the owner of the data directory", EPERM);
}

AsOwner::~AsOwner() { become_root_again(); }

void AsOwner::become_root_again() {
  if (!groups_of_root_) return;
  const int number = errno;
  ::setfsuid(0);
  ::setfsgid(::getegid());
  const bool is_restored = set_thread_groups(*groups_of_root_);
  PLAN_ASSERT(is_restored);
  errno = number;
}

bool Directory::exists() const {
  struct stat status {};
  return ::stat(path_.c_str(), &status) == 0 && S_ISDIR(status.st_mode);
}

FileOwner Directory::owner() const {
  struct stat status {};
  if (::stat(path_.c_str(), &status) != 0) throw FileError("find the owner of", path_);
  return {status.st_uid, status.st_gid};
}

std::vector<std::string> Directory::names() const {
  std::vector<std::string> found;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path_, error), end; !error && entry != end; entry.increment(error)) {
    found.push_back(entry->path().filename());
  }
  if (error && !is_missing(error.value())) throw FileError("list", path_, error.value());
  return found;
}

// A direct entry keeps the caller's rights: it may be a file that only root can read.
std::optional<FileOwner> Directory::owner_to_act_as(std::string_view name) const {
  return name.find('/') != std::string_view::npos && exists() ? std::optional(owner()) : std::nullopt;
}

Descriptor Directory::open(std::string_view name) const {
  constexpr int kFlags = O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC;
  const std::filesystem::path file = path_ / name;
  auto other = owner_to_act_as(name);
  int number = other ? -1 : ::open(file.c_str(), kFlags | O_NOFOLLOW);
  if (!other && number < 0 && errno == ELOOP) other = owner();
  if (other) {
    const AsOwner as_owner(*other);
    number = ::open(file.c_str(), kFlags);
  }
  Descriptor opened(number);
  if (!opened.valid() && is_missing(errno)) return opened;
  struct stat status {};
  if (!opened.valid() || ::fstat(opened.get(), &status) != 0) throw FileError("read", file);
  if (!S_ISREG(status.st_mode)) throw FileError("cannot read " + file.string() + ": it is not a regular file", EINVAL);
  return opened;
}

std::optional<std::string> Directory::read(std::string_view name, std::size_t limit) const {
  const Descriptor file = open(name);
  return file.valid() ? std::optional(read_from(file, path_ / name, limit)) : std::nullopt;
}

void Directory::write(std::string_view name, std::string_view content) const {
  // Root needs a temporary name that the account cannot have prepared.
  const bool is_root = ::geteuid() == 0;
  if (!is_root) ::unlink(((path_ / name) += ".new").c_str());  // a crash may have left one
  const Status written = write_atomically(
      path_ / name, content,
      {.several_writers = is_root, .mode = 0660, .owner = is_root ? std::optional(owner()) : std::nullopt});
  if (!written) throw FileError(written.error().message, errno);
}

void Directory::rename(std::string_view from, std::string_view to) const {
  if (::rename((path_ / from).c_str(), (path_ / to).c_str()) != 0) {
    if (errno == ENOENT) return;
    throw FileError("rename", path_ / from);
  }
  if (!sync_directory_of(path_ / to)) throw FileError("sync", path_);
}

bool Directory::remove(std::string_view name) const {
  const std::filesystem::path file = path_ / name;
  const AsOwner as_owner(owner_to_act_as(name).value_or(FileOwner{0, 0}));
  if (::unlink(file.c_str()) != 0) {
    if (is_missing(errno)) return false;
    throw FileError("unlink", file);
  }
  if (!sync_directory_of(file)) throw FileError("sync", file.parent_path());
  return true;
}

void Directory::sync_file_system() const {
  const Descriptor directory(::open(path_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!directory.valid() || ::syncfs(directory.get()) != 0) throw FileError("sync the file system of", path_);
}

std::string read_from(const Descriptor& file, const std::filesystem::path& path, std::size_t limit) {
  auto text = read_all(file.get(), limit);
  if (!text) throw FileError("read", path);
  return *std::move(text);
}

}  // namespace plan::datadir
