// File operations in a directory of MariaDB's account, which root may also perform. That account can put a link or a
// pipe in the place of any file, so root follows a link only with the account's rights.
#pragma once

#include <sys/types.h>

#include <cerrno>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "base/descriptor.h"
#include "base/files.h"

namespace plan::datadir {

class FileError : public std::runtime_error {
 public:
  FileError(const std::string& message, int number) : std::runtime_error(message), number_(number) {}
  // Says "cannot ACTION PATH: CAUSE", by errno.
  FileError(std::string_view action, const std::filesystem::path& path, int number = errno);

  [[nodiscard]] int number() const { return number_; }

 private:
  int number_;
};

// While this lives, a thread of root accesses files as the given owner. Other threads are not affected.
class AsOwner {
 public:
  explicit AsOwner(FileOwner owner);
  ~AsOwner();
  AsOwner(const AsOwner&) = delete;
  AsOwner& operator=(const AsOwner&) = delete;

 private:
  void become_root_again();

  std::optional<std::vector<gid_t>> groups_of_root_;
};

// A name may lead into a folder, or be an absolute path. Failures throw FileError; a missing file is no failure.
class Directory {
 public:
  explicit Directory(std::filesystem::path path) : path_(std::move(path)) {}

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  [[nodiscard]] bool exists() const;
  [[nodiscard]] FileOwner owner() const;
  [[nodiscard]] std::vector<std::string> names() const;

  // Invalid if the file is missing. Anything but a regular file is a failure.
  [[nodiscard]] Descriptor open(std::string_view name) const;
  // The default limit is far above the size of Galera's files and the marks.
  [[nodiscard]] std::optional<std::string> read(std::string_view name, std::size_t limit = 1 << 20) const;

  // These three are atomic, and durable when they return. The file belongs to the directory's owner.
  void write(std::string_view name, std::string_view content) const;
  void rename(std::string_view from, std::string_view to) const;
  // Returns whether the file was there.
  bool remove(std::string_view name) const;

  void sync_file_system() const;

 private:
  [[nodiscard]] std::optional<FileOwner> owner_to_act_as(std::string_view name) const;

  std::filesystem::path path_;
};

// Up to `limit` bytes from the present offset. `path` is for the message of a failure.
[[nodiscard]] std::string read_from(const Descriptor& file, const std::filesystem::path& path, std::size_t limit);

}  // namespace plan::datadir
