// Where mariadbd is, and where it has its data: each distribution has folders of its own for them.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "datadir/options.h"

namespace plan::datadir {

// The program that the package's own unit file starts, whatever a drop-in says
[[nodiscard]] std::optional<std::string> program_in_unit(const std::string& unit_file);

// That one, or else the first in the usual folders. Nothing if MariaDB is not installed.
[[nodiscard]] std::optional<std::string> find_server_program(const std::string& unit_file);

[[nodiscard]] std::filesystem::path datadir_of(const std::string& program, const Options& options);

}  // namespace plan::datadir
