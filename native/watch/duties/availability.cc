#include "watch/duties/availability.h"

namespace plan::watch {

bool is_drained(const Seen& seen, std::string_view drained) { return !drained.empty() && seen.invocation == drained; }

Availability availability(const std::vector<std::optional<Seen>>& seen, const AvailabilityRules& rules,
                          std::string_view drained, bool disabled, bool has_displaced, bool has_no_successor) {
  if (seen.empty()) return {false, "This node is not a member of a cluster."};
  // Load balancers look for the words "node is synced".
  Availability answer{true, "Galera cluster node is synced.", "available"};
  Seen unknown;
  unknown.answer.sql = Sql::denied;
  for (const auto& one : seen) {
    const Seen& member = one ? *one : unknown;
    const Assessment found =
        assess(member, {rules, disabled, is_drained(member, drained), has_displaced, {}, has_no_successor});
    if (!found.refusal.empty()) return {false, std::string(found.refusal), std::string(found.cause)};
    if (found.writer == Fitness::unknown) answer.text = "Cannot check whether this node is synced.";
  }
  return answer;
}

}  // namespace plan::watch
