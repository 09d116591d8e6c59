// Which version of MariaDB has written the system tables. mariadb-upgrade keeps a file about that, but state transfers
// do not copy it. The tables' .frm files come with the data, and name their writer.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "datadir/directory.h"

namespace plan::datadir {

struct Release {
  std::uint32_t major = 0;
  std::uint32_t minor = 0;

  auto operator<=>(const Release&) const = default;  // NOLINT(modernize-use-nullptr): clang 14 misreads this
  [[nodiscard]] std::string text() const { return std::to_string(major) + "." + std::to_string(minor); }
};

struct Version {
  Release release;
  std::uint32_t patch = 0;

  [[nodiscard]] std::string text() const { return release.text() + "." + std::to_string(patch); }
};

[[nodiscard]] std::optional<Version> parse_frm_version(std::string_view header);

// Of a table in the schema mysql. Nothing if it cannot be read: a server reports that itself.
[[nodiscard]] std::optional<Version> version_of_table(const Directory& datadir, const std::string& table);

// For data that came without the file of mariadb-upgrade, by a transfer, a snapshot or a restore. mariadb-upgrade would
// rewrite the system tables for nothing, and does not sync them, so a power cut soon afterwards would destroy accounts
// and routines. Data of an older release is still upgraded.
void record_version(const Directory& datadir);

}  // namespace plan::datadir
