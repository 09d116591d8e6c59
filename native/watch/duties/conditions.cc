#include "watch/duties/conditions.h"

#include <algorithm>

#include "watch/duties/trouble.h"

namespace plan::watch {
namespace {

// Lag alone limits no duty: during a long schema change all members lag.
constexpr std::int64_t kMaxLagSeconds = 20;
constexpr std::int64_t kMaxDesyncedLagSeconds = 60;
constexpr std::int64_t kMaxDesyncedSeconds = 300;
// Each restart of a member makes another one a donor for a moment. Load balancers should leave that one its clients.
constexpr std::int64_t kBriefDonorSeconds = 15;

boost::json::value field_of(const boost::json::value& value, std::string_view name) {
  const auto* field = value.is_object() ? value.get_object().if_contains(name) : nullptr;
  return field == nullptr ? nullptr : *field;
}

// lib/puppet_x/galera/comparison/findings.rb writes the file.
bool has_finding(const Seen& seen, bool (*matches)(const boost::json::value&)) {
  const auto* file = seen.work.if_contains("findings");
  const auto tables = file == nullptr ? nullptr : field_of(*file, "tables");
  return tables.is_array() && std::ranges::any_of(tables.get_array(), matches);
}

bool is_own_fault(const boost::json::value& finding) {
  return field_of(finding, "replicated") != false && field_of(finding, "everywhere") != true;
}

// lib/puppet_x/galera/comparison/differences.rb writes the file.
boost::json::value field_of_differences(const Seen& seen, std::string_view name) {
  const auto* file = seen.work.if_contains("differences");
  return file == nullptr ? nullptr : field_of(*file, name);
}

void detect_in_data(const Seen& seen, Conditions& found) {
  const auto verdict_or = [&](const char* code, bool evidence) {
    const auto verdict = seen.verdicts.find(code);
    return verdict == seen.verdicts.end() ? evidence : verdict->second;
  };
  found.accounts_lost = seen.probed.accounts_lost;
  found.own_rows = verdict_or("own_rows", false);
  found.comparison_failed = verdict_or("comparison_failed", has_finding(seen, is_own_fault));
  const bool is_writer = seen.writer.role == "writer" || seen.writer.role == "leaving";
  const auto differences = field_of_differences(seen, "differences");
  const bool may_differ = !is_writer && differences.is_array() && !differences.get_array().empty();
  found.differs_from_writer = verdict_or("differs_from_writer", false);
  found.yields_readers = !is_writer && verdict_or("better_member_serves", false);
  found.failed_ddl = verdict_or("failed_ddl", field_of_differences(seen, "failed") == true);
  found.failed_alter = seen.probed.failed_alter;
  found.comparison_due = verdict_or("comparison_due", seen.history.replication_was_off) ||
                         verdict_or("unverified_tables", seen.history.has_unverified_tables || may_differ);
  found.lacks_local_rows = verdict_or("unreplicated_tables", false);
}

void detect_in_primary(const Seen& seen, const Answer& answer, const AvailabilityRules& rules, Trouble trouble,
                       Conditions& found) {
  const std::int64_t lag = seen.replication.value_or(Replication{}).lag_seconds;
  const bool brief = seen.replication && seen.replication->desynced_seconds < kBriefDonorSeconds;
  found.donor = answer.local_state == "Donor/Desynced";
  const bool withdraws = found.donor && !rules.when_donor && !seen.verdicts.contains("serves_alone");
  found.brief_donor = withdraws && brief;
  found.online_donor = withdraws && !brief && seen.donates_online;
  found.long_donor = withdraws && !brief && !seen.donates_online && trouble != Trouble::client_lock;
  found.locked_by_client = withdraws && !brief && trouble == Trouble::client_lock;
  found.read_locked = seen.read_locked;
  found.behind = lag >= (found.donor ? kMaxDesyncedLagSeconds : kMaxLagSeconds);
  found.desynced_and_behind = found.donor && found.behind;
  found.stays_desynced =
      found.desynced_and_behind || (seen.replication && seen.replication->desynced_seconds >= kMaxDesyncedSeconds);
  found.disk_full_and_behind = found.disk_full && lag >= kMaxLagSeconds;
  // The writer receives no write sets, so it shows no lag when it is stuck.
  found.stalled = seen.writes_stalled;
  found.stalled_here = trouble == Trouble::stalled_here;
  found.large_transaction = (found.stalled || found.behind) && seen.replication && seen.replication->applied_rows > 0;
  found.slow_logins = seen.slow_logins;
  found.rejects_queries = answer.rejects_queries;
  found.refuses_clients = seen.probed.client.verdict == Verdict::refused;
  found.read_only = answer.read_only.value_or(true);
  found.read_only_withdrawn = found.read_only && !rules.when_read_only;
}

}  // namespace

bool is_replication_off(const Answer& answer) {
  const auto setting = answer.settings.find("wsrep_on");
  return answer.cluster_status == "Primary" && setting != answer.settings.end() && setting->second == "OFF";
}

Conditions detect(const Seen& seen, const Circumstances& circumstances) {
  const Trouble trouble = diagnose(seen, circumstances);
  const bool overloaded = trouble == Trouble::overloaded;
  const bool still_serves = seen.silence && (overloaded || (trouble == Trouble::disk_hangs && !seen.silence->hangs));
  const Answer& answer = still_serves ? seen.silence->last_answer : seen.answer;
  Conditions found{.disabled = circumstances.disabled,
                   .drained = circumstances.drained,
                   .reserve = circumstances.rules.reserve_writer,
                   .isolated = trouble == Trouble::isolated,
                   .overloaded = overloaded,
                   .full = answer.connections_full,
                   .stays_full = seen.history.stays_full,
                   .disk_full = seen.full_disk.has_value(),
                   .disk_slow = seen.slow_disk,
                   .disk_hangs = trouble == Trouble::disk_hangs,
                   .quarantined = circumstances.quarantined};
  detect_in_data(seen, found);
  if (answer.sql == Sql::denied) {
    found.denies_everybody = answer.no_accounts;
    found.unchecked = !answer.no_accounts;
  } else if (answer.sql != Sql::ok) {
    // The watcher cannot log in to a full server, so only the election's own connection knows more.
    found.no_answer = !found.full;
  } else if (is_replication_off(answer)) {
    found.replication_off = true;
  } else if (answer.cluster_status == "Primary" &&
             (answer.local_state == "Synced" || answer.local_state == "Donor/Desynced")) {
    detect_in_primary(seen, answer, circumstances.rules, trouble, found);
  } else {
    found.not_synced = true;
  }
  return found;
}

}  // namespace plan::watch
