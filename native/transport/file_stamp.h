// Detects that a file was replaced or rewritten, without reading it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace plan::transport {

struct FileStamp {
  std::uint64_t inode = 0;
  std::int64_t bytes = 0;
  std::int64_t modified_s = 0;
  std::int64_t modified_ns = 0;

  bool operator==(const FileStamp&) const = default;
};

// Follows symbolic links. Nothing if the path is empty or the file is missing.
[[nodiscard]] std::optional<FileStamp> stamp_of(const std::string& path);

}  // namespace plan::transport
