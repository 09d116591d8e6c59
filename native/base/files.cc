#include "base/files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <system_error>

namespace plan {
namespace {

Error cannot(const char* action, const std::string& path, const char* code = "file.write") {
  const std::string cause = std::generic_category().message(errno);
  return {code, std::string("cannot ") + action + " " + path + ": " + cause};
}

// Some file systems refuse every chown, even one that changes nothing.
bool set_owner(const Descriptor& file, FileOwner owner) {
  struct stat now {};
  if (::fstat(file.get(), &now) != 0) return false;
  return (now.st_uid == owner.user && now.st_gid == owner.group) || ::fchown(file.get(), owner.user, owner.group) == 0;
}

// The mode comes after the owner, because chown clears the setuid and setgid bits.
Status fill(const Descriptor& file, const std::string& path, std::string_view content, const WriteOptions& options) {
  if (options.owner && !set_owner(file, *options.owner)) return cannot("set the owner of", path, "file.owner");
  if (::fchmod(file.get(), options.mode) != 0) return cannot("set the mode of", path);
  if (!write_all(file.get(), content)) return cannot("write", path);
  return Done{};
}

}  // namespace

std::optional<std::string> read_file(const std::string& path, std::size_t limit) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  return file.valid() ? read_all(file.get(), limit) : std::nullopt;
}

std::optional<std::string> read_all(int file, std::size_t limit) {
  std::string text;
  std::array<char, 16384> chunk;
  while (text.size() < limit) {
    const std::size_t wanted = std::min(chunk.size(), limit - text.size());
    const ssize_t count = TEMP_FAILURE_RETRY(::read(file, chunk.data(), wanted));
    if (count < 0) return std::nullopt;
    if (count == 0) break;
    text.append(chunk.data(), static_cast<std::size_t>(count));
  }
  return text;
}

bool write_all(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = TEMP_FAILURE_RETRY(::write(file, bytes.data(), bytes.size()));
    if (count <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

Descriptor open_directory_of(const std::string& path) {
  const std::filesystem::path directory = std::filesystem::path(path).parent_path() / ".";
  return Descriptor(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

bool sync_directory_of(const std::string& path) {
  const Descriptor directory = open_directory_of(path);
  return directory.valid() && ::fsync(directory.get()) == 0;
}

Status write_atomically(const std::string& path, std::string_view content, const WriteOptions& options) {
  std::string temporary = path + (options.several_writers ? ".XXXXXX" : ".new");
  const Descriptor file(options.several_writers
                            ? ::mkostemp(temporary.data(), O_CLOEXEC)
                            : ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!file.valid()) return cannot("write", temporary);
  Status status = fill(file, path, content, options);
  if (status) status = rename_into_place(file, temporary, path, options.sync);
  if (!status) ::unlink(temporary.c_str());
  return status;
}

Status rename_into_place(const Descriptor& file, const std::string& temporary, const std::string& path, Sync sync) {
  if (sync != Sync::none && ::fsync(file.get()) != 0) return cannot("sync", path);
  if (std::rename(temporary.c_str(), path.c_str()) != 0) return cannot("replace", path);
  if (sync == Sync::file_and_directory && !sync_directory_of(path)) return cannot("sync the directory of", path);
  return Done{};
}

}  // namespace plan
