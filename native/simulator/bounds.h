// How large a small world is: its members, and the trouble that may come.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

namespace plan::simulator {

// The values of `formed`. README.md describes them.
enum class Start : std::uint8_t {
  new_members, running, adopted, all_off, stopped, killed,
  // These need three members.
  stale_copies, one_stale_view, stale_safe_to_bootstrap, watched_together, never_watched, never_seen_with_view, early_copy, copied_data,
  own_rows, reported_force, reported_rival, emergency, ran_after_skip,
  slow_appliers, one_slow_applier, unwatched_slow_appliers,
};

// How often each kind of trouble may come.
struct Bounds {
  static constexpr std::uint8_t kAny = UINT8_MAX;
  std::uint8_t members = 2;
  std::uint8_t outages = 1;                          // power goes everywhere at one instant
  std::uint8_t cuts = 0;                             // power goes at one member
  std::uint8_t exclusions = 0;                       // of a member that is off
  std::uint8_t losses = 0;                           // of the orchestrator's store
  std::uint8_t disks = 0;                            // replaced by an empty one
  std::uint8_t forgets = 0;                          // a member that is off has lost what its plan knew
  std::uint8_t ddls = 0;                             // power fails everywhere during DDL
  std::uint8_t splits = 0;                           // a cut-off member is made Primary by hand, takes a row and loses power
  std::uint8_t restores = 0;                         // all servers are stopped, and a backup is restored on one
  std::uint8_t kills = 0;                            // a server is stopped, is killed or leaves the cluster, and its machine stays up
  std::uint8_t transfers = 0;                        // a server joins by a full state transfer that takes a while
  std::uint8_t votes = 0;                            // Galera finds a member inconsistent, which may have no room for a copy
  std::uint8_t absences = 0;                         // the cluster's wait for absent members runs out
  std::uint8_t fences = 0;                           // from now on a member can join, but fails each bootstrap
  std::uint8_t rebuilds = 0;                         // an operator rebuilds a member
  std::uint8_t swaps = 0;                            // an operator restores all members, and may cancel that; a job or a swap may fail
  std::uint8_t maintenances = 0;                     // an operator puts a member into maintenance, and may end that
  std::uint8_t stops = 0;                            // an operator stops the cluster, and may start it again
  std::uint8_t restarts = 0;                         // an operator orders a rolling restart or reboot, and may cancel it
  std::uint8_t lines = 0;                            // an operator prepares a member for an emergency start, and keeps its line
  std::uint8_t emergencies = 0;                      // an operator starts the cluster on a member, with any of those lines
  std::uint8_t joins = 0;                            // an operator lets a member join without the orchestrator
  std::uint8_t breaks = 0;                           // a run ends though something is on its way
  std::uint8_t delays = 0;                           // what takes long is faster than a message
  std::uint8_t surprises = kAny;                     // trouble comes while messages are on their way
  std::uint8_t pauses = 0;                           // a run waits so long for its server that the plan reacts
  std::uint8_t rows = 1;                             // acknowledged after a change of the component
  std::uint8_t runs = 0;                             // of each member's agent; 0: any number
  std::uint8_t formed = 0;                           // how it begins: a `Start`

  [[nodiscard]] bool any_planned_work() const { return maintenances + stops + restarts + rebuilds + swaps > 0; }
  [[nodiscard]] bool any_emergency() const { return lines + emergencies + joins > 0; }
  [[nodiscard]] bool any_trouble() const {
    return outages + cuts + exclusions + losses + disks + forgets + ddls + splits + restores + kills + transfers + votes + absences + fences + breaks + rows > 0 || any_planned_work() ||
           any_emergency();
  }
  // By their names.
  [[nodiscard]] std::array<std::pair<std::string_view, std::uint8_t>, 30> all() const;
  [[nodiscard]] std::uint8_t* find(std::string_view name);
};

}  // namespace plan::simulator
