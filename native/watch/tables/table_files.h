// What the files in a data directory show of schema changes. MariaDB writes a table's .frm file again whenever its
// definition changes, and InnoDB creates a new tablespace whenever it copies the rows.
//
// Names are those of the files, in which MariaDB encodes all but letters, digits and the underscore.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "base/result.h"

namespace plan::watch {

// Since the epoch
using FileTime = std::chrono::nanoseconds;

struct TableFile {
  FileTime changed{};  // of its definition or its triggers
  FileTime written{};  // its definition; a rename leaves this alone
  bool has_triggers = false;
  // CREATE TABLE writes the .frm file under its final name. ALTER TABLE and RENAME TABLE move it there.
  bool was_moved = false;
  bool partitioned = false;
  std::uint64_t tablespace = 0;  // identifies its InnoDB files; 0 if it has none of its own
};

// The users' schemas, each with the time at which a file last came or went in its folder
[[nodiscard]] Result<std::map<std::string, FileTime>> list_schemas(const std::filesystem::path& datadir);

// Changes when a state transfer or a restore replaces the files of all tables.
[[nodiscard]] FileTime installed_at(const std::filesystem::path& datadir);

// Whether the server has failed to apply another member's ALTER TABLE or CREATE INDEX after that time. It ignores the
// error, and leaves the statement in a file GRA_….log.
[[nodiscard]] bool has_failed_alter(const std::filesystem::path& datadir, FileTime after);

// Also views and sequences
[[nodiscard]] Result<std::map<std::string, TableFile>> list_tables(const std::filesystem::path& schema);

}  // namespace plan::watch
