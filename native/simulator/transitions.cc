#include "simulator/transitions.h"

#include <cstdint>
#include <istream>
#include <map>
#include <string_view>

#include "values/json.h"

namespace plan::simulator {
namespace {

using values::Kind;
using values::Value;

Value field(const Value& hash, std::string_view name) {
  const Value* found = hash.is(Kind::hash) ? hash.as_hash().find(name) : nullptr;
  return found == nullptr ? Value::undef() : *found;
}

std::string text(const Value& hash, std::string_view name) { return values::to_string(field(hash, name)); }

bool flag(const Value& hash, std::string_view name) { return text(hash, name) == "true"; }

std::int64_t position(const Value& hash, std::string_view name) {
  const Value found = field(hash, name);
  return found.is(Kind::integer) ? found.as_integer() : -1;
}

void append(std::string& list, std::string_view separator, std::string_view word) {
  if (!list.empty() && !word.empty()) list += separator;
  list += word;
}

std::string changes(const ReportSummary& before, const ReportSummary& after) {
  if (before.incarnation != after.incarnation) return "new disk";
  std::string found = before.boot_id == after.boot_id ? "" : "reboot";
  if (before.state_uuid.empty() || after.state_uuid.empty()) return found;
  if (before.state_uuid != after.state_uuid) {
    append(found, ", ", "new uuid");
  } else if (after.seqno >= 0 && after.seqno < before.seqno) {
    append(found, ", ", "lower seqno");
  }
  return found;
}

std::string kind_of(const Value& report) {
  std::string kind = flag(report, "running") ? "running" : "stopped";
  const auto add = [&kind](std::string_view word, bool applies) { append(kind, " ", applies ? word : ""); };
  add(text(report, "cluster_status"), true);
  add(text(report, "local_state"), text(report, "cluster_status") == "Primary");  // otherwise plans only print it
  add("uuid", !text(report, "state_uuid").empty());
  for (const char* name : {"seqno", "own_seqno", "zero_seqno"}) add(name, position(report, name) >= 0);
  add("empty", !flag(report, "user_data"));
  for (const char* name : {"held", "transfer_interrupted", "needs_transfer", "forced", "restored"}) {
    add(name, flag(report, name));
  }
  return kind;
}

}  // namespace

ReportSummary::ReportSummary(const Value& report)
    : kind(kind_of(report)),
      incarnation(text(report, "incarnation")),
      boot_id(text(report, "boot_id")),
      state_uuid(text(report, "state_uuid")),
      seqno(position(report, "seqno")) {}

std::string transition(const ReportSummary& before, const ReportSummary& after) {
  const std::string changed = changes(before, after);
  return before.kind + " -> " + after.kind + (changed.empty() ? "" : " (" + changed + ")");
}

Result<std::set<std::string>> recorded_transitions(std::istream& lines) {
  std::set<std::string> found;
  std::map<std::string, ReportSummary> last;
  for (std::string line; std::getline(lines, line);) {
    const auto json = values::parse_json(line);
    if (!json) return json.error();
    const auto record = values::from_json(*json);
    if (!record) return record.error();
    const Value report = field(*record, "report");
    if (!report.is(Kind::hash)) return Error{"transitions.no_report", "a line has no 'report'"};
    if (text(*record, "plan") == "galera::arbitrator") continue;
    const std::string member = text(*record, "member") + " " + text(*record, "cluster");
    const ReportSummary now(report);
    if (const auto before = last.find(member); before != last.end()) found.insert(transition(before->second, now));
    last.insert_or_assign(member, now);
  }
  return found;
}

}  // namespace plan::simulator
