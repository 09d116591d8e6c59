// Asks the server about one table. `schema` and `table` are the names of its files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "watch/sql/session.h"
#include "watch/tables/samples.h"
#include "watch/tables/table_change.h"

namespace plan::watch {

struct TableDefinition {
  std::string key;   // the names of schema and table in hexadecimal, joined by a dot
  std::string name;  // quoted, with its schema
  TableShape shape;
  std::vector<Column> columns = {};  // without the generated ones
};

// Nothing while DDL holds the table, or if the server cannot read it.
[[nodiscard]] std::optional<TableDefinition> read_definition(Session& root, const std::string& schema,
                                                             const std::string& table, bool has_triggers);

// Also of a table that is gone. Without a table, the key of the schema.
[[nodiscard]] std::optional<std::string> read_key(Session& root, const std::string& schema, const std::string& table);

// For InnoDB, whose number of rows is an estimate. True if the server cannot tell at once.
[[nodiscard]] bool may_have_rows(Session& root, const TableDefinition& table);

// Nothing if the server cannot read the rows at once.
[[nodiscard]] std::optional<Sample> read_sample(Session& root, const TableDefinition& table,
                                                const std::vector<Column>& filled);

// For the other engines, where a SELECT would wait for a table lock.
[[nodiscard]] bool counts_rows(Session& root, const std::string& schema, const std::string& table);

}  // namespace plan::watch
