// The part of a TableSurvey that concerns one schema. Only the tables that are not InnoDB stay in memory.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "watch/sql/session.h"
#include "watch/sql/table_queries.h"
#include "watch/tables/table_store.h"

namespace plan::watch {

struct SurveyPass {
  static constexpr std::chrono::milliseconds kSlice{500};

  Session& root;
  const TableStore& store;
  Samples& samples;
  std::filesystem::path datadir;
  std::chrono::steady_clock::time_point deadline;
  bool knows_all_tables = false;  // so a table without a record is new
  std::int64_t epoch = 0;         // see TableRecord
  std::string modes = {};         // such as REPLICATE_MYISAM
};

// Calls `visit` for the entries after `last`, and then from the beginning, until it returns false.
template <class Map, class Visit>
void go_round(Map& all, std::string& last, Visit visit) {
  auto entry = all.upper_bound(last);
  for (std::size_t left = all.size(); left > 0; --left, ++entry) {
    if (entry == all.end()) entry = all.begin();
    last = entry->first;
    if (!visit(entry->first, entry->second)) return;
  }
}

// Whether its engine keeps no rows on the member. Opening such a table may connect to another server.
[[nodiscard]] bool is_remote(const TableShape& shape);

class SchemaSurvey {
 public:
  explicit SchemaSurvey(std::string name) : name_(std::move(name)) {}

  // `changed`: the time of the schema's folder
  [[nodiscard]] Status visit(const SurveyPass& pass, FileTime changed);

  [[nodiscard]] bool is_recorded() const { return is_recorded_; }
  [[nodiscard]] bool is_current(FileTime changed) const { return current_at_ == changed; }
  // Of the names and definitions of its tables
  [[nodiscard]] std::uint64_t sum() const { return sum_; }
  [[nodiscard]] const std::vector<TableRecord>& local_tables() const { return local_tables_; }
  // Whether a table was truncated since the last call
  [[nodiscard]] bool take_truncation() { return std::exchange(truncated_, false); }

 private:
  // What has become of a table's record
  enum class Outcome : std::uint8_t { same, updated, unreadable };

  Result<Outcome> check_tablespace(const SurveyPass& pass, const std::string& table, const TableFile& file,
                                   TableRecord& record);
  Result<Outcome> read_table(const SurveyPass& pass, const std::string& table, const TableFile& file,
                             const std::string& former_name, TableRecords& records) const;
  [[nodiscard]] Status mark_rows(const SurveyPass& pass, const std::string& table, const std::string& former_name,
                                 const TableDefinition& found, const TableChange& change) const;
  [[nodiscard]] Status mark_by_name(const SurveyPass& pass, const std::string& table, Mark mark) const;
  bool find_new_rows(const SurveyPass& pass, TableRecords& records);
  void summarize(const TableRecords& records);

  std::string name_;
  bool is_recorded_ = false;
  std::optional<FileTime> current_at_;  // all its tables were read while its folder had this time
  bool is_settled_ = false;             // and it needs no visit until that changes
  bool truncated_ = false;
  std::uint64_t sum_ = 0;
  std::vector<TableRecord> local_tables_;
  std::string counted_up_to_;
};

}  // namespace plan::watch
