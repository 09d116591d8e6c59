#include "watch/sql/table_survey.h"

#include <algorithm>

#include <boost/algorithm/string/predicate.hpp>

#include "base/printable.h"
#include "watch/sql/table_queries.h"

namespace plan::watch {
namespace {

// MariaDB 10.5 has wsrep_replicate_myisam, later releases have wsrep_mode.
constexpr const char* kReleaseAndModes =
    "SET NAMES utf8mb4, time_zone = '+00:00'; SELECT CRC32(SUBSTRING_INDEX(VERSION(), '-', 1)),"
    " GROUP_CONCAT(IF(VARIABLE_VALUE = 'ON', VARIABLE_NAME, VARIABLE_VALUE)) FROM information_schema.GLOBAL_VARIABLES"
    " WHERE VARIABLE_NAME IN ('WSREP_MODE', 'WSREP_REPLICATE_MYISAM')";
constexpr const char* kLastCommitted = "SHOW GLOBAL STATUS LIKE 'wsrep_last_committed'";
// Surveys take at most 10 % of the time.
constexpr int kPausePerSurvey = 9;
constexpr std::size_t kMaxNameBytes = 8000;

}  // namespace

void TableSurvey::run(Session& root, const std::filesystem::path& datadir, std::int64_t seqno) {
  const auto began = Clock::now();
  if (began < next_run_) return;
  const auto settings = root.run(kReleaseAndModes);
  if (settings.rows.empty()) return;
  const SurveyPass pass{.root = root,
                        .store = store_,
                        .samples = samples_,
                        .datadir = datadir,
                        .deadline = began + SurveyPass::kSlice,
                        .knows_all_tables = store_.is_complete(),
                        .epoch = integer_of(settings.rows.front().at(0)) + installed_at(datadir).count(),
                        .modes = settings.rows.front().at(1)};
  if (const Status done = survey(pass, seqno); done) {
    trouble_.over();
  } else {
    trouble_.say(Level::warning, "cannot follow schema changes: ", done.error());
  }
  if (began >= next_expiry_) {
    store_.forget_old_changes(std::filesystem::file_time_type::clock::now());
    next_expiry_ = began + std::chrono::minutes(1);
  }
  next_run_ = Clock::now() + (Clock::now() - began) * kPausePerSurvey;
  if (Clock::now() > pass.deadline) busy_until_ = next_run_;
}

SampleReport TableSurvey::settle_samples(const std::set<std::string>& confirmed) {
  const auto end = [&](const std::vector<Samples::Table>& tables, bool is_confirmed) {
    for (const auto& [schema, table] : tables) {
      if (const Status ended = store_.end_sample(schema, table, is_confirmed); !ended) {
        trouble_.say(Level::warning, "cannot follow schema changes: ", ended.error());
      }
    }
  };
  end(samples_.take_confirmed(confirmed), true);
  end(samples_.take_overdue(busy_until_, Clock::now()), false);
  return samples_.report(Clock::now());
}

Status TableSurvey::survey(const SurveyPass& pass, std::int64_t seqno) {
  const auto folders = list_schemas(pass.datadir);
  if (!folders) return folders.error();
  if (Status moved = last_visited_.empty() ? store_.give_up_samples() : Done{}; !moved) return moved;
  Status result = forget_dropped_schemas(pass.root, *folders);
  for (const auto& [name, changed] : *folders) schemas_.try_emplace(name, name);
  go_round(schemas_, last_visited_, [&](const std::string& name, SchemaSurvey& schema) {
    if (Status visited = schema.visit(pass, folders->at(name)); !visited) result = std::move(visited);
    return Clock::now() < pass.deadline;
  });

  const bool has_seen_all = std::ranges::all_of(schemas_, [](const auto& one) { return one.second.is_recorded(); });
  if (has_seen_all || local_tables_) local_tables_ = list_local_tables(pass.modes);
  if (std::ranges::all_of(schemas_, [&](const auto& one) { return one.second.is_current(folders->at(one.first)); })) {
    update_definitions(pass.root, seqno);
  }
  return has_seen_all && !pass.knows_all_tables ? store_.note_complete() : result;
}

Status TableSurvey::forget_dropped_schemas(Session& root, const Folders& folders) {
  bool must_clean_up = schemas_.empty();
  for (auto schema = schemas_.begin(); schema != schemas_.end();) {
    if (folders.contains(schema->first)) {
      ++schema;
      continue;
    }
    const auto key = read_key(root, schema->first, "");
    if (Status marked = key ? store_.mark(schema->first, "", Mark::changed, *key) : Done{}; !marked) {
      trouble_.say(Level::warning, "cannot mark a dropped schema: ", marked.error());
    }
    schema = schemas_.erase(schema);
    must_clean_up = true;
  }
  return must_clean_up ? store_.keep_only(folders) : Done{};
}

// The files show all DDL up to `seqno`, and none after the seqno that follows the survey.
void TableSurvey::update_definitions(Session& root, std::int64_t seqno) {
  std::uint64_t total = 0;
  bool truncated = false;
  for (auto& [name, schema] : schemas_) {
    total += schema.sum();
    truncated |= schema.take_truncation();
  }
  const std::string sum = std::to_string(total);
  if (!definitions_ || definitions_->sum != sum || truncated) {
    const auto status = root.run(kLastCommitted);
    if (status.rows.empty()) return;
    const std::int64_t after = integer_of(status.rows.front().at(1));
    // A member that sees a table only after its creation and its TRUNCATE cannot know of that, so any DDL counts.
    definitions_ = Definitions{.sum = sum,
                               .from = definitions_ && definitions_->sum == sum ? definitions_->from : after,
                               .truncated_after = definitions_ && truncated ? definitions_->to : after,
                               .truncated_by = after};
  }
  definitions_->to = seqno;
}

LocalTables TableSurvey::list_local_tables(const std::string& modes) const {
  LocalTables all;
  std::size_t used_bytes = 0;
  std::size_t unused_bytes = 0;
  for (const auto& [name, schema] : schemas_) {
    for (const TableRecord& table : schema.local_tables()) {
      if (boost::algorithm::icontains(modes, "REPLICATE_" + table.shape.engine)) continue;
      all.has_remote |= is_remote(table.shape);
      TableNames& list = table.had_rows ? all.used : all.unused;
      std::size_t& bytes = table.had_rows ? used_bytes : unused_bytes;
      ++list.count;
      bytes += table.name.size();
      if (bytes <= kMaxNameBytes) list.names.push_back(plan::printable(table.name));
    }
  }
  return all;
}

}  // namespace plan::watch
