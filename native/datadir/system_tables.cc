#include "datadir/system_tables.h"

#include <endian.h>

#include <algorithm>
#include <cstring>

namespace plan::datadir {
namespace {

constexpr std::size_t kFrmHeaderBytes = 64;

}  // namespace

std::optional<Version> parse_frm_version(std::string_view header) {
  constexpr std::size_t kVersionOffset = 51;
  if (header.size() < kFrmHeaderBytes || !header.starts_with("\xFE\x01")) return std::nullopt;
  std::uint32_t stored = 0;
  std::memcpy(&stored, &header[kVersionOffset], sizeof stored);
  const std::uint32_t number = le32toh(stored);
  return Version{{number / 10'000, number / 100 % 100}, number % 100};
}

std::optional<Version> version_of_table(const Directory& datadir, const std::string& table) {
  try {
    return parse_frm_version(datadir.read("mysql/" + table + ".frm", kFrmHeaderBytes).value_or(""));
  } catch (const FileError& error) {
    if (error.number() == EACCES) return std::nullopt;
    throw;
  }
}

void record_version(const Directory& datadir) {
  // The file is empty from the start of mariadb-upgrade to its success, and must then stay so.
  const auto names = datadir.names();
  const auto is_record = [](const auto& name) {
    return name == "mysql_upgrade_info" || name == "mariadb_upgrade_info";
  };
  if (std::ranges::any_of(names, is_record)) return;
  const auto version = version_of_table(datadir, "proc");
  if (!version) return;
  datadir.write(version->release.major < 11 ? "mysql_upgrade_info" : "mariadb_upgrade_info",
                version->text() + "-MariaDB");
}

}  // namespace plan::datadir
