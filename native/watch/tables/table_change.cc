#include "watch/tables/table_change.h"

#include <algorithm>

namespace plan::watch {
namespace {

bool is_new(const Column& column, const TableRecord& before) {
  return std::ranges::find(before.shape.columns, column.checksum) == before.shape.columns.end();
}

// A column that was dropped and added again looks as it did before.
bool may_be_filled(const Column& column, const TableRecord* before) {
  if (before == nullptr || before->shape.columns.empty()) return column.filling != Filling::constant;
  return is_new(column, *before) || column.filling == Filling::expression || column.filling == Filling::time;
}

Proof proof_for(const TableRecord* before, const TableRecord& now, const TableFile& file,
                const std::vector<Column>& columns) {
  if (now.shape.engine != "InnoDB") return Proof::none;
  // The rows of a new table have come by replication. CREATE TABLE … PARTITION BY … SELECT is not replicated at all
  // (MDEV-40929).
  if (before == nullptr) return file.partitioned || file.was_moved ? Proof::small_table : Proof::none;
  // Each member has converted the rows that it had.
  if (before->shape.engine != "InnoDB") return Proof::small_table;

  const bool has_same_columns = before->shape.definition == now.shape.definition;
  if (before->epoch != now.epoch) return has_same_columns ? Proof::none : Proof::small_table;
  if (has_same_columns && file.written <= before->changed) return Proof::none;  // renamed, or only its triggers

  const auto is_newly_computed = [&](const Column& one) {
    return one.filling == Filling::expression && is_new(one, *before);
  };
  if (std::ranges::any_of(columns, is_newly_computed)) return Proof::comparison;

  const bool was_copied = now.tablespace != before->tablespace || (now.tablespace == 0 && !has_same_columns);
  if (!was_copied) return Proof::common_values;
  // Without a primary key the members' rows are in different orders, and ALTER IGNORE keeps the first of duplicates.
  const bool has_kept_rows = before->shape.has_primary_key || before->shape.whole == now.shape.whole;
  return has_same_columns && has_kept_rows ? Proof::first_rows : Proof::small_table;
}

}  // namespace

TableChange judge_change(const TableRecord* before, const TableRecord& now, const TableFile& file,
                         const std::vector<Column>& columns) {
  TableChange change{.proof = proof_for(before, now, file, columns)};
  change.is_created = before == nullptr || (!file.was_moved && now.tablespace != before->tablespace);
  std::ranges::copy_if(columns, std::back_inserter(change.filled),
                       [&](const Column& one) { return may_be_filled(one, change.is_created ? nullptr : before); });
  if (change.proof == Proof::common_values && change.filled.empty()) change.proof = Proof::none;
  return change;
}

}  // namespace plan::watch
