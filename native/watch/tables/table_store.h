// The files in which the watcher remembers tables, so that it also notices DDL from the time when it did not run:
//
//   tables/SCHEMA            a line for each TableRecord, after one with the format's number
//   tables-surveyed          all schemas have been recorded once, so a table without a record is new
//   unverified/ID.rows       the members must compare this table's rows. The file has the table's key.
//   sampled/ID.rows          likewise, unless the others confirm its sample in time (samples.h)
//   changed/ID.definition    DDL has lately created, altered or dropped it. It counts if the members' checksums differ.
//   changed/ID.rows          likewise, it was truncated
//   filled/ID.columns        its key, and the names in hexadecimal of the columns that DDL may have filled lately
//
// A comparison claims and removes the marks in unverified/ and changed/
// (lib/puppet_x/galera/comparison/unverified_tables.rb).
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "watch/tables/table_change.h"

namespace plan::watch {

using TableRecords = std::map<std::string, TableRecord>;

enum class Mark : std::uint8_t { unverified, sampled, changed, truncated };

class TableStore {
 public:
  explicit TableStore(std::filesystem::path directory) : directory_(std::move(directory)) {}

  // Empty for an unknown schema
  [[nodiscard]] TableRecords read(const std::string& schema) const;
  [[nodiscard]] Status write(const std::string& schema, const TableRecords& records) const;
  // Removes the records of all other schemas.
  [[nodiscard]] Status keep_only(const std::map<std::string, FileTime>& schemas) const;

  [[nodiscard]] bool is_complete() const;
  [[nodiscard]] Status note_complete() const;

  // `key`: the names of schema and table in hexadecimal, joined by a dot. Without a table, the mark is for the schema.
  [[nodiscard]] Status mark(const std::string& schema, const std::string& table, Mark mark,
                            const std::string& key) const;
  // Ends a mark `sampled`. Unless the sample is confirmed, the table is unverified.
  [[nodiscard]] Status end_sample(const std::string& schema, const std::string& table, bool is_confirmed) const;
  // Those of an earlier watcher, whose samples are lost
  [[nodiscard]] Status give_up_samples() const;
  // Adds to the columns that it has under this name, or had under the former one.
  [[nodiscard]] Status note_filled(const std::string& schema, const std::string& table, const std::string& former_name,
                                   const std::string& key, const std::vector<Column>& columns) const;
  void forget_filled(const std::string& schema, const std::string& table) const;
  [[nodiscard]] bool is_unverified(const std::string& schema, const std::string& table) const;
  [[nodiscard]] bool has_unverified_tables() const;
  [[nodiscard]] bool has_changed_tables() const;
  // Removes the old files in changed/ and filled/.
  void forget_old_changes(std::filesystem::file_time_type now) const;

 private:
  [[nodiscard]] std::filesystem::path path_of(const std::string& schema, const std::string& table, Mark mark) const;
  [[nodiscard]] std::filesystem::path filled_path(const std::string& schema, const std::string& table) const;
  [[nodiscard]] Status promote(const std::filesystem::path& sampled) const;

  std::filesystem::path directory_;
};

}  // namespace plan::watch
