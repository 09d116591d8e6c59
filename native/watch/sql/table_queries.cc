#include "watch/sql/table_queries.h"

#include <sstream>

#include <boost/algorithm/hex.hpp>
#include <boost/crc.hpp>

namespace plan::watch {
namespace {

constexpr const char* kTableNames =
    "SELECT CONCAT(HEX(TABLE_SCHEMA), '.', HEX(TABLE_NAME)),"
    " CONCAT('`', REPLACE(TABLE_SCHEMA, '`', '``'), '`.`', REPLACE(TABLE_NAME, '`', '``'), '`'),"
    " TABLE_TYPE, ENGINE FROM information_schema.TABLES";

// The last field is a Filling. The server shows a constant default as a number or in quotes. All members get the second
// in which a statement began, but not its fractions, and not the client's time zone.
constexpr const char* kColumns =
    "SELECT CRC32(CONCAT_WS(' ', ORDINAL_POSITION, COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE, COLUMN_DEFAULT, EXTRA,"
    " COLUMN_KEY)), COLUMN_KEY = 'PRI', IS_GENERATED = 'ALWAYS', HEX(COLUMN_NAME),"
    " CONCAT('`', REPLACE(COLUMN_NAME, '`', '``'), '`'),"
    " CRC32(CONCAT_WS(' ', COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE, COLUMN_DEFAULT, EXTRA, COLLATION_NAME)),"
    " CASE WHEN COLUMN_DEFAULT RLIKE '^(?!''.*''$).*[(@]' AND COLUMN_DEFAULT <> 'current_timestamp()' THEN 3"
    " WHEN EXTRA LIKE '%auto_increment%' THEN 2 WHEN DATA_TYPE IN ('date', 'datetime', 'time', 'timestamp') THEN 1"
    " ELSE 0 END FROM information_schema.COLUMNS";
enum ColumnField : std::uint8_t { kPlaced, kInKey, kGenerated, kKey, kName, kChecksum, kFilling };

constexpr const char* kView =
    "SELECT CRC32(CONCAT_WS(' ', VIEW_DEFINITION, CHECK_OPTION, DEFINER, SECURITY_TYPE)) FROM information_schema.VIEWS";
constexpr const char* kTriggers =
    "SELECT SUM(CRC32(CONCAT_WS(' ', TRIGGER_NAME, EVENT_MANIPULATION, ACTION_TIMING, ACTION_STATEMENT, DEFINER)))"
    " FROM information_schema.TRIGGERS";
constexpr const char* kShowCreate =
    "SET STATEMENT sql_mode = 'NO_DIR_IN_CREATE', sql_quote_show_create = ON FOR SHOW CREATE TABLE ";

// MariaDB appends @@@ to the names that Windows reserves, such as aux.
std::string decoded(const std::string& file_name) {
  const std::string name = file_name.substr(0, file_name.find("@@@"));
  return "CONVERT(CONVERT(x'" + boost::algorithm::hex(name) + "' USING filename) USING utf8)";
}

// With both names, the server reads this table's .frm file and no other.
std::string where_table(const std::string& schema, const std::string& table, const std::string& prefix = "") {
  return " WHERE " + prefix + (prefix.empty() ? "TABLE_" : "") + "SCHEMA = " + decoded(schema) + " AND " + prefix +
         (prefix.empty() ? "TABLE_NAME" : "TABLE") + " = " + decoded(table);
}

// Removes the text from `from` up to `to`.
void erase_between(std::string& line, const char* from, char to) {
  if (const auto begin = line.find(from); begin != std::string::npos)
    line.erase(begin, line.find(to, begin + 1) - begin);
}

// The order of keys does not count. Members give out different numbers, and the rename of a parent table changes no
// file of this one.
std::int64_t checksum_of_statement(const std::string& create_statement) {
  std::int64_t sum = 0;
  std::istringstream lines(create_statement);
  for (std::string line; std::getline(lines, line);) {
    if (line.ends_with(',')) line.pop_back();
    if (line.starts_with(')')) erase_between(line, " AUTO_INCREMENT=", ' ');
    if (line.starts_with("  CONSTRAINT ")) erase_between(line, " REFERENCES ", ')');
    boost::crc_32_type checksum;
    checksum.process_bytes(line.data(), line.size());
    sum += checksum.checksum();
  }
  return sum;
}

bool read_columns(Session& root, const std::string& where, TableDefinition& table) {
  const auto found = root.run(kColumns + where + " ORDER BY ORDINAL_POSITION");
  for (const auto& row : found.rows) {
    table.shape.definition += integer_of(row.at(kPlaced));
    table.shape.has_primary_key |= row.at(kInKey) == "1";
    if (row.at(kGenerated) == "1") continue;
    table.shape.columns.push_back(integer_of(row.at(kChecksum)));
    table.columns.push_back(
        {row.at(kKey), row.at(kName), table.shape.columns.back(), static_cast<Filling>(integer_of(row.at(kFilling)))});
  }
  return !found.rows.empty();
}

// QUOTE keeps NULL apart from the empty text.
std::string checksum_of_value(const Column& column) { return "QUOTE(CRC32(" + column.name + "))"; }

}  // namespace

std::optional<TableDefinition> read_definition(Session& root, const std::string& schema, const std::string& table,
                                               bool has_triggers) {
  const std::string where = where_table(schema, table);
  const auto names = root.run(kTableNames + where);
  if (names.rows.empty()) return std::nullopt;
  const auto& named = names.rows.front();
  TableDefinition found{.key = named.at(0), .name = named.at(1), .shape = {}};
  const auto add = [&](const SqlResult& result) {
    if (!result.rows.empty()) found.shape.whole += integer_of(result.rows.front().at(0));
    return !result.rows.empty();
  };
  if (named.at(2) == "VIEW") return add(root.run(kView + where)) ? std::optional(found) : std::nullopt;
  if (named.at(2) == "SEQUENCE") return found;

  found.shape.engine = named.at(3);
  if (found.shape.engine.empty() || !read_columns(root, where, found)) return std::nullopt;
  if (has_triggers && !add(root.run(kTriggers + where_table(schema, table, "EVENT_OBJECT_")))) return std::nullopt;
  // Another engine may connect to a remote server for this statement.
  if (found.shape.engine != "InnoDB") return found;
  const auto created = root.run(kShowCreate + found.name);
  if (created.rows.empty()) return std::nullopt;
  found.shape.whole += checksum_of_statement(created.rows.front().at(1));
  return found;
}

std::optional<Sample> read_sample(Session& root, const TableDefinition& table, const std::vector<Column>& filled) {
  std::string fields = "MD5(CONCAT_WS(',', ''";
  for (const Column& column : table.columns) fields += ", " + checksum_of_value(column);
  fields += "))";
  for (const Column& column : filled) fields += ", " + checksum_of_value(column);
  // Without an index, the rows come in the order of the primary key.
  const auto found = root.run("SET STATEMENT max_statement_time = 0.3 FOR SELECT SQL_NO_CACHE " + fields + " FROM " +
                              table.name + " USE INDEX () LIMIT " + std::to_string(kSampleRows + 1));
  return found.ok() ? std::optional(summarize_sample(table.key, filled, found.rows)) : std::nullopt;
}

std::optional<std::string> read_key(Session& root, const std::string& schema, const std::string& table) {
  const auto found =
      root.run("SELECT CONCAT_WS('.', HEX(" + decoded(schema) + "), NULLIF(HEX(" + decoded(table) + "), ''))");
  return found.rows.empty() ? std::nullopt : std::optional(found.rows.front().at(0));
}

bool may_have_rows(Session& root, const TableDefinition& table) {
  const auto found = root.run("SET STATEMENT max_statement_time = 0.2 FOR SELECT 1 FROM " + table.name + " LIMIT 1");
  return !found.ok() || !found.rows.empty();
}

bool counts_rows(Session& root, const std::string& schema, const std::string& table) {
  const auto found = root.run("SELECT TABLE_ROWS FROM information_schema.TABLES" + where_table(schema, table));
  return !found.rows.empty() && integer_of(found.rows.front().at(0)) > 0;
}

}  // namespace plan::watch
