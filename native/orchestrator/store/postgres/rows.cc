#include "orchestrator/store/postgres/rows.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

namespace plan::orchestrator::postgres {

namespace {

template <class Row, class Make>
Status read(Connection& connection, const char* sql, std::vector<Row>& into, Make make) {
  const auto rows = connection.query(sql);
  if (!rows) return rows.error();
  for (int i = 0; i < rows->size(); ++i) into.push_back(make(*rows, i));
  return Done{};
}

StoredDeclaration declaration(const Rows& rows, int i) {
  return {rows.text(i, 0), rows.text(i, 1), rows.text(i, 2), rows.text(i, 3), rows.text(i, 4), rows.text(i, 5)};
}

StoredProcess process(const Rows& rows, int i) { return {rows.text(i, 0), rows.text(i, 1)}; }

StoredConversation conversation(const Rows& rows, int i) {
  return {.id = rows.number(i, 0),
          .key = {rows.text(i, 6), rows.text(i, 7), rows.text(i, 8)},
          .incarnation = rows.text(i, 9),
          .received = rows.number(i, 1),
          .sent = rows.number(i, 2),
          .dropped = rows.number(i, 3),
          .former = absl::StrSplit(rows.text(i, 10), ' ', absl::SkipEmpty()),
          .admitted_us = rows.number(i, 4),
          .released_us = rows.number(i, 5)};
}

StoredReceipt receipt(const Rows& rows, int i) { return {rows.number(i, 0), rows.number(i, 1), rows.number(i, 2)}; }

StoredMessage message(const Rows& rows, int i) { return {rows.number(i, 0), rows.number(i, 1), rows.text(i, 2)}; }

// A dead letter or an event.
template <class Entry>
Entry entry(const Rows& rows, int i) {
  return {rows.text(i, 0), rows.number(i, 1), rows.text(i, 2)};
}

void add_processes(Parameters& parameters, const Transaction& transaction) {
  Matrix declarations, processes;
  for (const auto& row : transaction.declarations) {
    declarations.add_bytes({row.resource, row.title, row.plan, row.parameters, row.bundle, row.facts});
  }
  for (const auto& row : transaction.processes) processes.add_bytes({row.resource, row.snapshot});
  parameters.bytes(declarations).bytes(processes);
}

void add_conversations(Parameters& parameters, const Transaction& transaction) {
  Matrix restarted, numbers, texts;
  for (const auto id : transaction.restarted) restarted.add_numbers({id});
  for (const auto& row : transaction.conversations) {
    numbers.add_numbers({row.id, row.received, row.sent, row.dropped, row.admitted_us, row.released_us});
    texts.add_bytes(
        {row.key.process, row.key.certname, row.key.resource, row.incarnation, absl::StrJoin(row.former, " ")});
  }
  parameters.numbers(restarted).numbers(numbers).bytes(texts);
}

void add_messages(Parameters& parameters, const Transaction& transaction) {
  Matrix delivered, forgotten, receipts, numbers, texts;
  for (const auto& row : transaction.delivered) delivered.add_numbers({row.conversation, row.sequence});
  for (const auto& row : transaction.forgotten) forgotten.add_numbers({row.conversation, row.sequence});
  for (const auto& row : transaction.receipts) receipts.add_numbers({row.conversation, row.sequence, row.digest});
  for (const auto& row : transaction.messages) {
    numbers.add_numbers({row.conversation, row.sequence});
    texts.add_bytes({row.text});
  }
  parameters.numbers(delivered).numbers(forgotten).numbers(receipts).numbers(numbers).bytes(texts);
}

template <class Entry>
void add_entries(Parameters& parameters, const std::vector<Entry>& added,
                 const std::vector<std::pair<std::string, std::uint64_t>>& removed) {
  Matrix ids, texts, last_ids, processes;
  for (const auto& row : added) {
    ids.add_numbers({row.id});
    texts.add_bytes({row.process, row.text});
  }
  for (const auto& [resource, id] : removed) {
    last_ids.add_numbers({id});
    processes.add_bytes({resource});
  }
  parameters.numbers(ids).bytes(texts).numbers(last_ids).bytes(processes);
}

}  // namespace

Status read_rows(Connection& connection, Contents& contents) {
  Status done = Done{};
  const auto table = [&](const char* sql, auto& into, auto make) {
    if (done) done = read(connection, sql, into, make);
  };
  table("SELECT * FROM plan_orchestrator.declarations ORDER BY resource", contents.declarations, declaration);
  table("SELECT * FROM plan_orchestrator.processes ORDER BY resource", contents.processes, process);
  table("SELECT * FROM plan_orchestrator.conversations ORDER BY process, certname, resource", contents.conversations,
        conversation);
  table("SELECT * FROM plan_orchestrator.receipts ORDER BY conversation, sequence", contents.receipts, receipt);
  table("SELECT * FROM plan_orchestrator.messages ORDER BY conversation, sequence", contents.messages, message);
  table("SELECT * FROM plan_orchestrator.dead_letters ORDER BY process, id", contents.dead_letters,
        entry<StoredDeadLetter>);
  table("SELECT * FROM plan_orchestrator.events ORDER BY process, id", contents.events, entry<StoredEvent>);
  return done;
}

Status write_rows(Connection& connection, const Fence& fence, const Transaction& transaction) {
  Parameters parameters;
  parameters.text(fence.term).number(fence.commits).number(fence.lineage.system_id).number(fence.lineage.timeline);
  parameters.number(transaction.epoch).number(transaction.new_epoch.value_or(transaction.epoch));
  add_processes(parameters, transaction);
  add_conversations(parameters, transaction);
  add_messages(parameters, transaction);
  add_entries(parameters, transaction.dead_letters, transaction.buried);
  add_entries(parameters, transaction.events, transaction.past);
  const auto written = connection.query(
      "SELECT plan_orchestrator.write($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18,"
      " $19, $20, $21, $22, $23, $24)",
      parameters);
  if (!written) return written.error();
  if (written->flag(0, 0)) return Done{};
  return Error{"store.epoch", connection.name() + " refused the commit: another orchestrator has taken over, or the " +
                                  "store was replaced, or the database has failed over"};
}

}  // namespace plan::orchestrator::postgres
