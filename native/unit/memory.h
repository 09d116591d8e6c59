// The memory that this service may use.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace plan::unit {

// In bytes: that of the machine, or the lowest limit of this control group and those above it. `root`: where /proc and
// /sys are.
[[nodiscard]] std::optional<std::int64_t> usable_memory(const std::filesystem::path& root);

}  // namespace plan::unit
