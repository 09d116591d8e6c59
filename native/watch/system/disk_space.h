// Whether the database server has room to commit. On a full disk it waits without an error, and stays Synced.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace plan::watch {

// The first of these directories whose file system has no blocks or inodes left for accounts other than root.
[[nodiscard]] std::optional<std::string> first_full(const std::vector<std::string>& directories);

// The first that has less than a tenth of them left.
[[nodiscard]] std::optional<std::string> first_low(const std::vector<std::string>& directories);

}  // namespace plan::watch
