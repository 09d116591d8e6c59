#include "zones/machine_zones.h"

#include <algorithm>
#include <ctime>
#include <filesystem>

#include <absl/time/time.h>

namespace plan::zones {

namespace {

using values::Zone;

// "Area/Place": a name comes from plans, and leads to no other file.
bool is_name(std::string_view name) {
  constexpr std::size_t kLongest = 100;
  return !name.empty() && name.size() <= kLongest && name.front() != '/' && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '/' || c == '_' || c == '-' || c == '+';
  });
}

// The machine's own zone is the C library's, because TZ may hold a POSIX rule, which Abseil does not read.
std::int64_t local_offset(std::int64_t seconds) {
  const std::time_t time = seconds;
  std::tm parts{};
  ::localtime_r(&time, &parts);
  return parts.tm_gmtoff;
}

}  // namespace

const Zone* MachineZones::find(std::string_view name) const {
  constexpr std::size_t kMostNames = 1000;        // plans can make up any number
  if (known_.size() > kMostNames) known_.clear();
  auto known = known_.find(name);
  if (known == known_.end()) known = known_.emplace(name, load(name)).first;
  return known->second ? &known->second : nullptr;
}

Zone MachineZones::load(std::string_view name) const {
  if (name.empty()) return local_offset;
  if (name == "UTC") return [](std::int64_t) { return 0; };  // small images have no file for it
  if (!is_name(name)) return {};
  // Abseil never forgets a name, not even one that it could not load, so it gets only the paths of real files.
  std::error_code missing;
  const std::filesystem::path file = std::filesystem::canonical(directory_ + "/" + std::string(name), missing);
  absl::TimeZone zone;
  if (missing || !absl::LoadTimeZone(file.native(), &zone)) return {};
  return [zone](std::int64_t seconds) { return zone.At(absl::FromUnixSeconds(seconds)).offset; };
}

}  // namespace plan::zones
