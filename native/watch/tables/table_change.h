// Decides what shows that the members have the same rows after DDL.
//
// Galera replicates DDL as a statement, which each member runs by itself. A statement that fills in values can give
// each of them other rows: a new AUTO_INCREMENT column follows the order in which that member has stored the rows, and
// a default such as UUID() is evaluated there. The watcher does not see statements, only a table before and after. So
// rows count as equal only where the change cannot have filled any, or where samples agree (samples.h).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "watch/tables/table_files.h"

namespace plan::watch {

// A table's definition, as checksums
struct TableShape {
  std::string engine = {};      // empty for a view, a sequence, and a table that the server cannot read
  std::int64_t definition = 0;  // of its columns, in their order
  std::int64_t whole = 0;       // of its keys, constraints, options and triggers, too; or of a view
  bool has_primary_key = false;
  std::vector<std::int64_t> columns = {};  // of each column's name and definition

  bool operator==(const TableShape&) const = default;
};

// A table at the last survey
struct TableRecord {
  FileTime changed{};
  // Changes with the server's version, which may print the definition differently, and when all files are replaced
  std::int64_t epoch = 0;
  std::uint64_t tablespace = 0;
  TableShape shape = {};
  std::string name = {};  // quoted, with its schema; only of a table that is not InnoDB
  bool had_rows = false;  // likewise; at any time since it has had that engine

  bool operator==(const TableRecord&) const = default;
};

// From where a new column gets its values
enum class Filling : std::uint8_t {
  constant,    // or it has no default, or had another one when it was added
  time,        // likewise, but its type is a time. Also CURRENT_TIMESTAMP, which depends on the time zone
  counter,     // AUTO_INCREMENT
  expression,  // such as UUID() or NOW(6)
};

struct Column {
  std::string key = {};   // its name in hexadecimal
  std::string name = {};  // quoted
  std::int64_t checksum = 0;
  Filling filling = Filling::constant;
};

// What must be equal on all members. Each also suffices for those before it; kSampleRows bounds a sample.
enum class Proof : std::uint8_t {
  none,
  common_values,  // MariaDB has not copied the table, so a filled column has one value in all old rows
  first_rows,     // a copy with the same columns can only have filled one again, in all rows
  small_table,    // a sample that has all its rows; a larger table needs a comparison
  comparison,
};

struct TableChange {
  Proof proof = Proof::none;
  bool is_created = false;          // also in the place of another with its name
  std::vector<Column> filled = {};  // the columns whose values DDL may have made
};

// `before`: nullptr for a new table. It may have been filled and altered since the last survey.
[[nodiscard]] TableChange judge_change(const TableRecord* before, const TableRecord& now, const TableFile& file,
                                       const std::vector<Column>& columns);

}  // namespace plan::watch
