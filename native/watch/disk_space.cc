#include "watch/disk_space.h"

#include <cstdint>

#include <sys/statvfs.h>

namespace plan::watch {
namespace {

// XFS and btrfs refuse writes while they still report a few free blocks.
constexpr std::uint64_t kLeastFreeBytes = 1024 * 1024;

bool is_full(const std::string& directory) {
  struct statvfs space {};
  if (::statvfs(directory.c_str(), &space) != 0) return false;
  // A total of 0 means that the file system has no such limit.
  return (space.f_blocks > 0 && space.f_bavail * space.f_frsize < kLeastFreeBytes) ||
         (space.f_files > 0 && space.f_favail == 0);
}

}  // namespace

std::optional<std::string> first_full(const std::vector<std::string>& directories) {
  for (const auto& directory : directories) {
    if (is_full(directory)) return directory;
  }
  return std::nullopt;
}

}  // namespace plan::watch
