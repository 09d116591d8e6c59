#include "watch/sql/schema_survey.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>

#include <boost/crc.hpp>

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;
using TableFiles = std::map<std::string, TableFile>;

constexpr std::array<std::string_view, 7> kRemoteEngines{"BLACKHOLE", "CONNECT", "FEDERATED", "OQGRAPH",
                                                         "S3",        "SPHINX",  "SPIDER"};
// File times are coarse, so a change just after a listing may leave the folder's time as it was.
constexpr std::chrono::seconds kTimeToSettle{2};
// The server logs each attempt to read a damaged table.
constexpr std::chrono::hours kTimeToRetry{1};

bool is_older_than(FileTime time, FileTime age) {
  return std::chrono::system_clock::now().time_since_epoch() > time + age;
}

bool is_innodb_or_view(const TableShape& shape) { return shape.engine.empty() || shape.engine == "InnoDB"; }

bool may_get_rows(const TableRecord& record) {
  return !is_innodb_or_view(record.shape) && !is_remote(record.shape) && !record.had_rows;
}

// Another release may print the whole definition differently.
bool has_other_shape(const TableRecord& before, const TableRecord& now) {
  if (before.epoch == now.epoch) return before.shape != now.shape;
  return before.shape.engine != now.shape.engine || before.shape.definition != now.shape.definition;
}

// Gives each renamed table the record of its former name, and returns those names. Such a table keeps its tablespace.
std::map<std::string, std::string> follow_renames(TableRecords& records, const TableFiles& files) {
  std::map<std::uint64_t, TableRecords::value_type> moved;
  for (const auto& entry : records) {
    const auto file = files.find(entry.first);
    const bool has_left = file == files.end() || file->second.tablespace != entry.second.tablespace;
    if (entry.second.tablespace != 0 && has_left) moved.emplace(entry.second.tablespace, entry);
  }
  std::map<std::string, std::string> former_names;
  for (const auto& [table, file] : files) {
    const auto former = moved.find(file.tablespace);
    if (former == moved.end()) continue;
    former_names[table] = former->second.first;
    records[table] = former->second.second;
  }
  return former_names;
}

}  // namespace

bool is_remote(const TableShape& shape) {
  return std::ranges::find(kRemoteEngines, shape.engine) != kRemoteEngines.end();
}

Status SchemaSurvey::visit(const SurveyPass& pass, FileTime changed) {
  if (is_settled_ && is_current(changed)) return Done{};
  const auto files = list_tables(pass.datadir / name_);
  if (!files) return files.error();
  TableRecords records = pass.store.read(name_);
  const auto former_names = follow_renames(records, *files);
  // Listing a large schema may have taken the whole slice.
  const auto deadline = std::max(pass.deadline, Clock::now() + SurveyPass::kSlice / 2);

  bool is_updated = false;
  for (auto record = records.begin(); record != records.end();) {
    const bool is_dropped = !files->contains(record->first);
    const bool is_marked = is_dropped && Clock::now() < deadline;
    if (Status marked = is_marked ? mark_by_name(pass, record->first, Mark::changed) : Done{}; !marked) return marked;
    record = is_dropped ? records.erase(record) : std::next(record);
    is_updated |= is_dropped;
  }

  bool has_read_all = true;
  for (const auto& [table, file] : *files) {
    const auto known = records.find(table);
    const auto former = former_names.find(table);
    const bool is_renamed = former != former_names.end();
    const bool is_known = !is_renamed && known != records.end() && known->second.changed == file.changed &&
                          known->second.epoch == pass.epoch;
    if (!is_known && !is_renamed && Clock::now() > deadline) return pass.store.write(name_, records);
    const auto outcome = is_known ? check_tablespace(pass, table, file, known->second)
                                  : read_table(pass, table, file, is_renamed ? former->second : table, records);
    if (!outcome) return outcome.error();
    is_updated |= *outcome == Outcome::updated;
    has_read_all &= *outcome != Outcome::unreadable;
  }
  is_updated |= find_new_rows(pass, records);
  if (Status saved = is_updated ? pass.store.write(name_, records) : Done{}; !saved) return saved;

  summarize(records);
  current_at_ = has_read_all ? std::optional(changed) : std::nullopt;
  is_settled_ = is_older_than(changed, kTimeToSettle) && std::ranges::none_of(local_tables_, may_get_rows);
  return Done{};
}

// TRUNCATE replaces the tablespace, and leaves the definition alone.
Result<SchemaSurvey::Outcome> SchemaSurvey::check_tablespace(const SurveyPass& pass, const std::string& table,
                                                             const TableFile& file, TableRecord& record) {
  if (record.tablespace == file.tablespace) return Outcome::same;
  if (const Status marked = mark_by_name(pass, table, Mark::truncated); !marked) return marked.error();
  record.tablespace = file.tablespace;
  truncated_ = true;
  return Outcome::updated;
}

Result<SchemaSurvey::Outcome> SchemaSurvey::read_table(const SurveyPass& pass, const std::string& table,
                                                       const TableFile& file, const std::string& former_name,
                                                       TableRecords& records) const {
  TableRecord record{.changed = file.changed, .epoch = pass.epoch, .tablespace = file.tablespace};
  const auto found = read_definition(pass.root, name_, table, file.has_triggers);
  if (!found) {
    if (!is_older_than(file.changed, kTimeToRetry) || !pass.root.run("DO 0").ok()) return Outcome::unreadable;
    records[table] = record;
    return Outcome::updated;
  }
  record.shape = found->shape;
  const auto known = records.find(table);
  const TableRecord* before = known == records.end() ? nullptr : &known->second;
  if (before != nullptr || pass.knows_all_tables) {
    const TableChange change = judge_change(before, record, file, found->columns);
    const bool has_changed = before == nullptr || former_name != table || has_other_shape(*before, record);
    Status marked = has_changed ? pass.store.mark(name_, table, Mark::changed, found->key) : Done{};
    if (marked) marked = mark_rows(pass, table, former_name, *found, change);
    if (!marked) return marked.error();
  }
  if (!is_innodb_or_view(record.shape)) {
    record.name = found->name;
    record.had_rows = before != nullptr && before->had_rows;
    if (may_get_rows(record)) record.had_rows = counts_rows(pass.root, name_, table);
  }
  records[table] = std::move(record);
  return Outcome::updated;
}

Status SchemaSurvey::mark_rows(const SurveyPass& pass, const std::string& table, const std::string& former_name,
                               const TableDefinition& found, const TableChange& change) const {
  if (change.is_created) pass.store.forget_filled(name_, table);
  const bool was_open = former_name != table && pass.store.is_unverified(name_, former_name);
  const Proof proof = was_open ? std::max(change.proof, Proof::small_table) : change.proof;
  if (proof == Proof::none || !may_have_rows(pass.root, found)) return Done{};
  if (Status noted = pass.store.note_filled(name_, table, former_name, found.key, change.filled); !noted) return noted;

  const auto sample = proof == Proof::comparison ? std::nullopt : read_sample(pass.root, found, change.filled);
  if (!sample) return pass.store.mark(name_, table, Mark::unverified, found.key);
  if (Status marked = pass.store.mark(name_, table, Mark::sampled, found.key); !marked) return marked;
  return pass.samples.add({name_, table}, proof, *sample, Clock::now()) ? Done{}
                                                                        : pass.store.end_sample(name_, table, false);
}

Status SchemaSurvey::mark_by_name(const SurveyPass& pass, const std::string& table, Mark mark) const {
  const auto key = read_key(pass.root, name_, table);
  if (!key) return Error{"tables", "the database server does not answer in time"};
  return pass.store.mark(name_, table, mark, *key);
}

// A table counts as in use from its first row on: a MEMORY table is empty after each restart.
bool SchemaSurvey::find_new_rows(const SurveyPass& pass, TableRecords& records) {
  bool found = false;
  go_round(records, counted_up_to_, [&](const std::string& table, TableRecord& record) {
    if (!may_get_rows(record)) return true;
    record.had_rows = counts_rows(pass.root, name_, table);
    found |= record.had_rows;
    return Clock::now() < pass.deadline;
  });
  return found;
}

void SchemaSurvey::summarize(const TableRecords& records) {
  is_recorded_ = true;
  sum_ = 0;
  local_tables_.clear();
  for (const auto& [table, record] : records) {
    const std::string text = name_ + "/" + table + " " + record.shape.engine + std::to_string(record.shape.definition) +
                             " " + std::to_string(record.shape.whole);
    boost::crc_32_type checksum;
    checksum.process_bytes(text.data(), text.size());
    sum_ += checksum.checksum();
    if (!is_innodb_or_view(record.shape)) local_tables_.push_back(record);
  }
}

}  // namespace plan::watch
