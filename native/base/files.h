// Reads and replaces whole files. Only the layers that do I/O may include this (tools/check-layers).
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/descriptor.h"
#include "base/result.h"

namespace plan {

// Returns the first `limit` bytes, or nothing with the cause in errno.
[[nodiscard]] std::optional<std::string> read_file(const std::string& path, std::size_t limit = std::string::npos);

// The same from the present offset of an open file.
[[nodiscard]] std::optional<std::string> read_all(int file, std::size_t limit = std::string::npos);

// Continues after signals and short writes. Returns false with the cause in errno.
[[nodiscard]] bool write_all(int file, std::string_view bytes);

// Invalid after a failure, with the cause in errno.
[[nodiscard]] Descriptor open_directory_of(const std::string& path);

// Makes the creation, renaming or removal of `path` survive a power cut. Returns false with the cause in errno.
[[nodiscard]] bool sync_directory_of(const std::string& path);

// What a power cut can leave of a file that has been replaced.
enum class Sync : std::uint8_t {
  none,                // anything; for files in /run
  file,                // the old content or the new one
  file_and_directory,  // the new content
};

struct FileOwner {
  uid_t user;
  gid_t group;
};

struct WriteOptions {
  Sync sync = Sync::file_and_directory;
  // A single writer uses PATH.new, so the next write removes what a crash has left. Several need random names.
  bool several_writers = false;
  mode_t mode = 0600;  // regardless of the umask
  std::optional<FileOwner> owner = {};
};

// Readers see the old content or the new one. A symbolic link at `path` is replaced, not followed. After an error no
// temporary file is left, and the old content is in place unless only the sync of the directory has failed.
// Errors: file.write, file.owner.
[[nodiscard]] Status write_atomically(const std::string& path, std::string_view content,
                                      const WriteOptions& options = {});

// The second half of write_atomically(), for a temporary file that the caller has written and opened as `file`.
// Error: file.write.
[[nodiscard]] Status rename_into_place(const Descriptor& file, const std::string& temporary, const std::string& path,
                                       Sync sync = Sync::file_and_directory);

}  // namespace plan
