#include "orchestrator/store/draft.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>

#include "base/files.h"

namespace plan::orchestrator {

namespace fs = std::filesystem;

Error file_error(const std::string& path) { return Error{"backup.file", path + ": " + std::strerror(errno)}; }

Result<Draft> Draft::create(const std::string& path) {
  std::string name = path + ".XXXXXX";
  if (!Descriptor(::mkstemp(name.data())).valid()) return file_error(path);
  return Draft(path, std::move(name));
}

Draft::Draft(Draft&& other) noexcept : path_(std::move(other.path_)), name_(std::exchange(other.name_, {})) {}

Draft::~Draft() {
  if (!name_.empty()) ::unlink(name_.c_str());
}

Status Draft::copy_from(const std::string& file) const {
  std::error_code failed;
  fs::copy_file(file, name_, fs::copy_options::overwrite_existing, failed);
  if (!failed) fs::permissions(name_, fs::perms::owner_read | fs::perms::owner_write, failed);
  if (failed) return Error{"backup.file", name_ + ": " + failed.message()};
  return Done{};
}

Status Draft::give_to_owner_of_directory() const {
  struct stat directory {};
  if (::stat(fs::absolute(path_).parent_path().c_str(), &directory) != 0) return file_error(path_);
  if (directory.st_uid == ::geteuid()) return Done{};
  if (::lchown(name_.c_str(), directory.st_uid, directory.st_gid) != 0) return file_error(path_);
  return Done{};
}

Status Draft::place() {
  const Descriptor file(::open(name_.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
  if (!file.valid()) return file_error(name_);
  if (auto placed = rename_into_place(file, name_, path_); !placed) return Error{"backup.file", placed.error().message};
  name_.clear();
  return Done{};
}

}  // namespace plan::orchestrator
