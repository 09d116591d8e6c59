// Detects the conditions that the table of duties has rows for.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "watch/member/seen.h"

namespace plan::watch {

struct AvailabilityRules {
  bool when_donor = false;     // clustercheck's AVAILABLE_WHEN_DONOR
  bool when_read_only = true;  // its AVAILABLE_WHEN_READONLY
  bool reserve_writer = false;
};

// What does not come from the server
struct Circumstances {
  AvailabilityRules rules = {};
  bool disabled = false;
  bool drained = false;
  bool has_displaced = false;  // it has just replaced a writer that still ran, whose fault may come with its clients
  std::optional<std::set<std::string>> proxies = {};  // their addresses; nothing unless all are a galera::haproxy
  bool has_no_successor = false;                      // it is the writer, and a hung disk would stop the next one, too
  bool quarantined = false;                           // see quarantine/quarantine.h
};

struct Conditions {
  bool disabled = false;
  bool drained = false;
  bool reserve = false;

  bool denies_everybody = false;
  bool unchecked = false;  // it denies only the watcher, as far as that knows
  bool isolated = false;
  bool no_answer = false;
  bool overloaded = false;  // the other conditions are those of its last answer
  bool slow_logins = false;
  bool full = false;
  bool stays_full = false;
  bool rejects_queries = false;
  bool refuses_clients = false;
  bool read_only = false;
  bool read_only_withdrawn = false;  // by the rules

  bool replication_off = false;
  bool not_synced = false;
  bool donor = false;  // or desynced; the next four apply only if the rules withdraw donors
  bool brief_donor = false;
  bool online_donor = false;  // mariabackup lets it take writes, so a handover would only interrupt them
  bool long_donor = false;
  bool locked_by_client = false;
  bool read_locked = false;
  bool stays_desynced = false;
  bool desynced_and_behind = false;
  bool behind = false;
  bool large_transaction = false;
  bool stalled = false;
  bool stalled_here = false;  // the cause is on this member, and would not follow its clients

  bool disk_full = false;
  bool disk_full_and_behind = false;
  bool disk_slow = false;
  bool disk_hangs = false;
  bool quarantined = false;

  bool accounts_lost = false;
  bool own_rows = false;
  bool comparison_failed = false;
  bool comparison_due = false;
  bool differs_from_writer = false;  // by a comparison after DDL
  bool yields_readers = false;       // and a member that does not differ serves them
  bool failed_ddl = false;           // and it has failed to apply that statement
  bool failed_alter = false;         // a moment ago, and perhaps like all others
  bool lacks_local_rows = false;     // another member has rows in tables that do not replicate
};

[[nodiscard]] Conditions detect(const Seen& seen, const Circumstances& circumstances);

// A server that runs without Galera has wsrep_on = OFF, too, but is not Primary.
[[nodiscard]] bool is_replication_off(const Answer& answer);

}  // namespace plan::watch
