// Does a state of the small world have a way out? From it on nothing more goes wrong: who is off is switched on, agents run,
// letters arrive, and an operator does what the messages say when nothing else helps. That has to end in a whole cluster.
// If members were ordered to stay stopped, they must get there first, with the others running; then the operator ends the orders.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "explore/seen.h"
#include "simulator/small_world.h"

namespace plan::simulator {

class Calm {
 public:
  explicit Calm(SmallWorld& world) : world_(world) {}

  // What is wrong when there is none. Only the first time: where one way is missing, most that lead there are.
  [[nodiscard]] std::optional<explore::Fault> look(const WorldState& from);
  // The world in which a cluster has formed, where that is wanted; what is wrong when none forms.
  [[nodiscard]] static std::optional<explore::Fault> form(SmallWorld& world);
  [[nodiscard]] std::size_t states() const { return good_.size(); }

 private:
  std::optional<explore::Fault> go(WorldState& state);
  [[nodiscard]] std::string key_of(const WorldState& state) const;
  // Both are false when the state is known to have a way out.
  bool run_all(WorldState& state);
  bool step(WorldState& state, const Move& move);
  [[nodiscard]] std::optional<Move> next_deed(const WorldState& state, const std::vector<Move>& moves, Members began) const;
  [[nodiscard]] bool exclude_by_galera_name(WorldState& state);
  [[nodiscard]] bool help(WorldState& state);
  [[nodiscard]] bool end_awaited_maintenance(WorldState& state);
  bool rebuild_as_advised(WorldState& state);
  void end_orders(WorldState& state);
  [[nodiscard]] Members switched_off(const WorldState& state) const;
  [[nodiscard]] bool whole(const WorldState& state) const;

  SmallWorld& world_;
  explore::Seen good_;                               // states from which it was seen to end well
  std::vector<std::string> way_;                     // the present one, by the keys of its states
  std::vector<explore::Fault> faults_;               // on it
  std::array<std::uint32_t, kMostMembers> last_words_{};     // states of the members' processes at the ends of their runs
  Members gone_ = 0;                                 // who was excluded, and never comes back
  bool everything_is_there_ = false;                 // no disk was lost, and nobody excluded
  bool told_ = false;
};

}  // namespace plan::simulator
