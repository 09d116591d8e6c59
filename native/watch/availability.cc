#include "watch/availability.h"

#include <algorithm>
#include <utility>

namespace plan::watch {
namespace {

// Until clients are sent away from a server that has stopped applying writes. plans/cluster/health.plan has the same.
constexpr std::int64_t kMaxLagSeconds = 20;
constexpr std::int64_t kMaxDesyncedLagSeconds = 60;
// Each restart of a member makes another one a donor for a moment. Load balancers should leave that one its clients.
constexpr std::int64_t kBriefDonorSeconds = 15;

// Lag alone is no reason: during a long schema change all members lag, and none would be left.
bool is_stuck(const Seen& seen) {
  const std::int64_t lag = seen.replication.value_or(Replication{}).lag_seconds;
  if (seen.full_disk) return lag >= kMaxLagSeconds;
  return seen.answer.local_state != "Synced" && lag >= kMaxDesyncedLagSeconds;
}

bool is_brief_donor(const Seen& seen) {
  return seen.answer.local_state == "Donor/Desynced" && seen.replication && seen.replication->desynced_seconds < kBriefDonorSeconds;
}

bool denies_everybody(const Answer& answer) { return answer.sql == Sql::denied && answer.no_accounts; }

Availability judge(const std::optional<Seen>& seen, const AvailabilityRules& rules) {
  if (seen && denies_everybody(seen->answer)) return {false, "The database server has no accounts."};
  // Load balancers look for the words "node is synced".
  if (!seen || seen->answer.sql == Sql::denied) return {true, "Cannot check whether this node is synced.", "available"};
  const Answer& answer = seen->answer;
  if (answer.connections_full) return {false, "The database server has too many connections."};
  if (answer.sql != Sql::ok) return {false, "The database server does not answer."};
  const bool donor = answer.local_state == "Donor/Desynced";
  const bool synced = answer.local_state == "Synced" || (donor && (rules.when_donor || is_brief_donor(*seen)));
  if (answer.cluster_status != "Primary" || !synced) return {false, "Galera cluster node is not synced.", donor ? "donor" : "fault"};
  if (answer.rejects_queries) return {false, "Galera cluster node rejects queries."};
  if (seen->probed.client.verdict == Verdict::refused) return {false, "The database server does not serve clients."};
  if (is_stuck(*seen)) return {false, "Galera cluster node has fallen behind."};
  if (!rules.when_read_only && answer.read_only.value_or(true)) return {false, "Galera cluster node is read-only.", "read_only"};
  if (donor && !rules.when_donor) return {false, "Galera cluster node is not synced. It has just become a donor.", "donor"};
  return {true, "Galera cluster node is synced.", "available"};
}

}  // namespace

Availability availability(const std::vector<std::optional<Seen>>& seen, const AvailabilityRules& rules,
                          std::string_view drained) {
  Availability worst = seen.empty() ? Availability{false, "This node is not a member of a cluster."} : judge(seen.front(), rules);
  for (const auto& one : seen) {
    if (worst.available) worst = judge(one, rules);
  }
  if (!worst.available || drained.empty()) return worst;
  const bool draining = std::any_of(seen.begin(), seen.end(), [&](const auto& one) { return one && one->invocation == drained; });
  return draining ? Availability{false, "Galera cluster node is draining.", "draining"} : worst;
}

std::string_view reader_access(const Seen& seen, const Availability& general) {
  if (general.available) return "open";
  // A dump that locks all tables desyncs the member, and must not be cut for that.
  const bool desynced = seen.answer.cluster_status == "Primary" && seen.answer.local_state == "Donor/Desynced";
  const bool works = (desynced && !seen.answer.rejects_queries) || seen.answer.connections_full;
  return works || general.cause == "draining" ? "keep" : "closed";
}

Fitness writer_fitness(Seen seen, AvailabilityRules rules, bool sends_clients_away) {
  if (denies_everybody(seen.answer)) return Fitness::unfit;
  if (seen.answer.sql == Sql::denied) return sends_clients_away ? Fitness::unfit : Fitness::unknown;
  const bool full = std::exchange(seen.answer.connections_full, false);
  const bool donor = seen.answer.local_state == "Donor/Desynced";
  // The watcher cannot log in to a full server, so only the election's own connection knows more.
  const bool serves = (full && seen.answer.sql != Sql::ok) || judge(seen, {.when_donor = true, .when_read_only = false}).available;
  // The writer receives no write sets, so it shows no lag when it is stuck.
  const bool stuck = seen.writes_stalled && (donor || seen.full_disk);
  if (!serves || stuck || seen.answer.settings["wsrep_on"] == "OFF") return Fitness::unfit;
  if (sends_clients_away) return Fitness::leaving;
  if (seen.probed.accounts_lost) return Fitness::reserve;
  if (donor && !rules.when_donor && !is_brief_donor(seen)) return Fitness::reserve;
  return full || seen.full_disk || donor ? Fitness::busy : Fitness::fit;
}

}  // namespace plan::watch
