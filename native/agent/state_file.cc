#include "agent/state_file.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <ctime>
#include <filesystem>

#include <sys/stat.h>
#include <unistd.h>

#include <absl/time/time.h>

#include "base/files.h"

namespace plan::agent {
namespace {

constexpr const char* kCheckDisk = "check that the disk has free space and that the agent can write to the directory";

Error failure(const char* what, const std::string& path) {
  return {"agent.file", std::string("cannot ") + what + " '" + path + "': " + std::strerror(errno), kCheckDisk};
}

}  // namespace

StateFile::StateFile(std::string path)
    : path_(std::move(path)), directory_(std::filesystem::path(path_).parent_path().string()) {
  if (directory_.empty()) directory_ = ".";
}

Result<std::optional<std::string>> StateFile::read() const {
  auto text = read_file(path_);
  if (!text && errno != ENOENT && errno != ENOTDIR) return failure("read the state file", path_);
  return text;
}

Status StateFile::write(std::string_view text) const {
  if (mkdir(directory_.c_str(), 0700) != 0 && errno != EEXIST) return failure("create the directory", directory_);
  if (const Status written = write_atomically(path_, text); !written) return Error{"agent.file", written.error().message, kCheckDisk};
  return Done{};
}

Status StateFile::sync_directory() const {
  if (!sync_directory_of(path_)) return failure("fsync the directory", directory_);
  return Done{};
}

Result<std::optional<std::string>> StateFile::set_aside(std::string_view suffix) const {
  const absl::Time now = absl::FromTimeT(std::time(nullptr));
  const std::string name = path_ + "." + std::string(suffix) + absl::FormatTime("-%Y%m%dT%H%M%SZ", now, absl::UTCTimeZone());
  if (rename(path_.c_str(), name.c_str()) != 0) {
    if (errno == ENOENT) return std::optional<std::string>();
    return failure("set aside", path_);
  }
  if (auto synced = sync_directory(); !synced) return synced.error();
  return std::optional<std::string>(name);
}

Status StateFile::remove() const {
  if (unlink(path_.c_str()) != 0 && errno != ENOENT) return failure("remove", path_);
  return sync_directory();
}

}  // namespace plan::agent
