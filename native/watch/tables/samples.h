// Clears harmless DDL without a comparison, which would cost agent runs and send the readers to the writer.
//
// Each watcher takes checksums of a changed table's first rows, and reports them. The cluster confirms those that all
// members have reported (plans/cluster/status/schemas.plan). Members sample at different moments, which does not
// matter: a write replicates whole rows, so rows that were equal once stay equal. A table that gets no confirmation in
// time is compared.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "watch/member/seen.h"
#include "watch/tables/table_change.h"

namespace plan::watch {

constexpr std::size_t kSampleRows = 1000;

struct Sample {
  std::string first_rows = {};
  bool is_complete = false;
  std::set<std::string> common_values = {};  // one for each filled column
};

// `rows`: up to kSampleRows + 1. Each has a checksum of the row, and then one of each filled column.
[[nodiscard]] Sample summarize_sample(const std::string& key, const std::vector<Column>& filled,
                                      const std::vector<std::vector<std::string>>& rows);

class Samples {
 public:
  using Time = std::chrono::steady_clock::time_point;
  using Table = std::pair<std::string, std::string>;  // the names of its files

  // Three surveys of the others
  static constexpr std::chrono::seconds kPatience{12};
  static constexpr std::chrono::minutes kMemory{1};
  // Of each list in a report
  static constexpr std::size_t kMaxReported = 1000;

  // False if no sample can show it.
  [[nodiscard]] bool add(const Table& table, Proof proof, const Sample& sample, Time now);

  // Both remove the tables that they return. The others need about as long as this member for many tables, so the time
  // counts from `busy_until`.
  [[nodiscard]] std::vector<Table> take_confirmed(const std::set<std::string>& confirmed);
  [[nodiscard]] std::vector<Table> take_overdue(Time busy_until, Time now);

  [[nodiscard]] SampleReport report(Time now);

 private:
  // Either suffices. The second is empty if the table was copied.
  struct Awaited {
    std::string first_rows;
    std::set<std::string> common_values;
    Proof proof = Proof::none;
    Time since{};
  };

  std::map<Table, Awaited> awaited_;
  std::deque<std::pair<Time, std::string>> recent_;
};

}  // namespace plan::watch
