#include "watch/health/fence_witness.h"

#include <chrono>

namespace plan::watch {

Availability answer_about_fence(std::string_view backup, const std::filesystem::path& directory) {
  constexpr std::chrono::seconds kMaxCheckAge{45};  // the archiver checks every 25 seconds
  if (backup.find('/') == std::string_view::npos) {
    std::error_code missing;
    const auto checked = std::filesystem::last_write_time(directory / ("fence-open-" + std::string(backup)), missing);
    if (!missing && std::chrono::abs(std::chrono::file_clock::now() - checked) <= kMaxCheckAge) {
      return {.available = true, .text = "The fence is open.", .state = "fence-open"};
    }
  }
  return {false, "The fence is not known to be open."};
}

}  // namespace plan::watch
