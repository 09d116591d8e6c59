// Decides whether and how a member's server starts.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "unit/start_facts.h"

namespace plan::unit {

// Release 0.6.0 hid the data from before a restore in this folder while a member joined.
inline constexpr std::string_view kHiddenData = ".galera-kept.log";

// A change to the files before the server runs. repairs.cc carries each out, and describes it.
enum class Repair : std::uint8_t {
  record_rejection,
  record_unsaved_tables,
  require_full_transfer,  // with the reason
  set_state_uuid,         // with the UUID
  mark_transfer_begun,
  save_local_tables,
  discard_saved_tables,
  mark_intact,
  return_hidden_data,
  remove_gcache,
  remove_stale_gcache,  // with the position that it must reach
  put_view_aside,
  mark_joining,  // with the id of the last component
  unmark_joining,
  guard_events,   // with "copied" for the data of another member
  guard_replica,  // the same
  unmark_ready,
  spend_token,
};

struct Step {
  Repair repair;
  std::string value = {};
};

// The server is not started. Its files stay as they are, but for marks that tell an agent run why.
struct Refusal {
  std::string message;
  std::vector<Step> marks = {};
};

enum class Way : std::uint8_t { bootstrap, join, join_by_full_transfer, outside_a_cluster };

struct Start {
  Way way = Way::join;
  // Why it is this way
  std::string reason;
  // In this order
  std::vector<Step> steps;
  Words arguments;
  std::map<std::string, std::string> variables;
  // For the unit's log
  Words notices;
};

// The decision needs one of the facts that take time.
struct NeedsRecovery {
  Words arguments;
};
struct NeedsLocalTables {};
struct NeedsWatchers {};

using Decision = std::variant<Refusal, Start, NeedsRecovery, NeedsLocalTables, NeedsWatchers>;

[[nodiscard]] Decision decide_start(const StartFacts& facts);

}  // namespace plan::unit
