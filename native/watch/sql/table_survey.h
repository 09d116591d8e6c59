// Follows the schema changes on this member. It marks the tables that DDL has changed, computes what lets the cluster
// compare the members' definitions, and lists the tables whose rows Galera does not replicate.
//
// The server is only asked about tables whose files have changed. One thread owns it, for one run of the server.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "watch/member/seen.h"
#include "watch/sql/schema_survey.h"
#include "watch/sql/session.h"
#include "watch/system/log.h"
#include "watch/tables/table_store.h"

namespace plan::watch {

class TableSurvey {
 public:
  explicit TableSurvey(std::filesystem::path directory) : store_(std::move(directory)) {}

  // Stops after half a second, and the next call continues. `seqno`: wsrep_last_committed just before the call.
  void run(Session& root, const std::filesystem::path& datadir, std::int64_t seqno);
  // Ends the samples that the cluster has confirmed, or that are overdue, and returns the rest.
  [[nodiscard]] SampleReport settle_samples(const std::set<std::string>& confirmed);

  // Both have nothing until all tables have been seen once.
  [[nodiscard]] const std::optional<LocalTables>& local_tables() const { return local_tables_; }
  [[nodiscard]] const std::optional<Definitions>& definitions() const { return definitions_; }

 private:
  using Clock = std::chrono::steady_clock;
  using Folders = std::map<std::string, FileTime>;

  Status survey(const SurveyPass& pass, std::int64_t seqno);
  Status forget_dropped_schemas(Session& root, const Folders& folders);
  void update_definitions(Session& root, std::int64_t seqno);
  [[nodiscard]] LocalTables list_local_tables(const std::string& modes) const;

  TableStore store_;
  Samples samples_;
  std::map<std::string, SchemaSurvey> schemas_;
  std::string last_visited_;
  std::optional<LocalTables> local_tables_;
  std::optional<Definitions> definitions_;
  Clock::time_point next_run_{}, next_expiry_{};
  Clock::time_point busy_until_{};  // when a pass last left tables unread
  Topic trouble_;
};

}  // namespace plan::watch
