#include "watch/system/disk_space.h"

#include <cstdint>

#include <sys/statvfs.h>

namespace plan::watch {
namespace {

// XFS and btrfs refuse writes while they still report a few free blocks.
constexpr std::uint64_t kLeastFreeBytes = 1024 * 1024;

constexpr std::uint64_t kLowPercent = 10;
constexpr std::uint64_t kAmpleBytes = 200'000'000'000;

using Space = struct statvfs;

// A total of 0 means that the file system has no such limit.
bool is_full(const Space& space) {
  return (space.f_blocks > 0 && space.f_bavail * space.f_frsize < kLeastFreeBytes) ||
         (space.f_files > 0 && space.f_favail == 0);
}

// As in df(1), root's reserve is not part of the total.
bool is_low(const Space& space) {
  const auto usable = space.f_blocks - space.f_bfree + space.f_bavail;
  return (space.f_bavail < usable / 100 * kLowPercent && space.f_bavail * space.f_frsize < kAmpleBytes) ||
         space.f_favail < space.f_files / 100 * kLowPercent;
}

std::optional<std::string> first_with(bool (*lack)(const Space&), const std::vector<std::string>& directories) {
  for (const auto& directory : directories) {
    Space space{};
    if (::statvfs(directory.c_str(), &space) == 0 && lack(space)) return directory;
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> first_full(const std::vector<std::string>& directories) {
  return first_with(is_full, directories);
}

std::optional<std::string> first_low(const std::vector<std::string>& directories) {
  return first_with(is_low, directories);
}

}  // namespace plan::watch
