// Answers a member that cannot read the backup repository: has this one just found no promotion there?
// lib/puppet_x/galera/backup/sites/witness.rb writes the files, and asks.
#pragma once

#include <filesystem>
#include <string_view>

#include "watch/duties/availability.h"

namespace plan::watch {

inline constexpr std::string_view kFencePath = "/fence/";  // and the title of a galera::backup

[[nodiscard]] Availability answer_about_fence(std::string_view backup,
                                              const std::filesystem::path& directory = "/run/galera-member");

}  // namespace plan::watch
