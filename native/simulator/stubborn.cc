#include "simulator/stubborn.h"

#include <algorithm>

namespace plan::simulator {
namespace {

using Kind = Move::Kind;

// Two moves commute when neither lets or keeps the other from happening, and both orders lead to the same state. A set of moves
// is enough when, whatever the others do first, none of it is touched: then each course goes on from here with one of the set,
// moved to its beginning. So a set must contain, with a move, each that does not commute with it, and, in the place of one that
// is not possible yet, those that would make it possible.
//
//  - What a member does alone (`alone`) changes its process, its disk and the letters that it sends. It does not commute with
//    what else this member does, nor with a letter that comes to it. As long as one is on its way already, which is heard first,
//    that is all; else the cluster may send one whenever it hears somebody.
//  - What the cluster hears does not commute with what else it hears. A member that has nothing on its way to it may have soon.
//  - What asks or changes the servers of others commutes with little. Trouble may strike anybody at any time. Where one of these
//    would have to be in the set, all moves are. But trouble that waits for what is prompt comes after all of the set.
class Set {
 public:
  Set(const SmallWorld& world, const WorldState& state, bool trouble) : world_(world), state_(state), trouble_(trouble) {}

  // False when all moves would have to be in it.
  bool add_member(std::size_t i) {
    if (members_ >> i & 1U) return true;
    members_ |= 1U << i;
    if (!alone(i)) return false;
    const WorldState::Member& one = state_.members.at(i);
    const bool hears_nothing_before = one.run.empty() || one.forgotten || (one.heard != 0 && one.known);
    return hears_nothing_before || add_tells();
  }

  bool add_tells() {
    if (tells_) return true;
    tells_ = true;
    if (trouble_ && state_.left.exclusions > 0) return false;
    for (std::size_t i = 0; i < world_.bounds().members; ++i) {
      const WorldState::Member& one = state_.members.at(i);
      if ((one.told == 0 || one.run.empty() || one.forgotten) && !add_member(i)) return false;
    }
    return true;
  }

  [[nodiscard]] bool contains(const Move& move) const {
    if (is_command(move) || move.kind == Kind::stop_waiting || move.kind == Kind::fence) return false;
    if (move.kind == Kind::ddl || move.kind == Kind::split || move.kind == Kind::restore || move.kind == Kind::end_server || move.kind == Kind::slow_transfer || move.kind == Kind::vote) return false;
    return move.kind == Kind::tell ? tells_ : move.kind != Kind::write && move.kind != Kind::catch_up && move.kind != Kind::lose_disk && move.kind != Kind::forget && (members_ >> move.member & 1U) != 0;
  }

 private:
  // Is all that this member may do next without the others' servers, and they without its?
  [[nodiscard]] bool alone(std::size_t i) const {
    const WorldState::Member& one = state_.members.at(i);
    const Server& server = state_.servers.of(i);
    if (!server.up) return (!trouble_ || (state_.left.exclusions == 0 && state_.left.disks == 0 && state_.left.forgets == 0)) && !server.starts_at_boot();
    if (server.joins()) return false;
    return one.run.empty() || world_.applies_alone(state_, i);
  }

  const SmallWorld& world_;
  const WorldState& state_;
  const bool trouble_;                               // may come before one of the set
  unsigned members_ = 0;                             // a bit for each whose own moves are in it
  bool tells_ = false;
};

}  // namespace

std::size_t put_enough_first(const SmallWorld& world, const WorldState& state, std::vector<Move>& moves) {
  const Bounds& left = state.left;
  std::size_t best = moves.size();
  const bool trouble = world.may_be_surprised(state);
  if (left.breaks > 0 || (trouble && (left.outages > 0 || left.cuts > 0 || left.losses > 0 || left.ddls + left.splits + left.restores + left.kills + left.transfers + left.votes + left.absences + left.fences > 0))) return best;
  if (trouble && (left.any_planned_work() || left.any_emergency() || state.orders.any())) return best;
  std::vector<Move> first;
  for (std::size_t seed = 0; seed <= world.bounds().members; ++seed) {
    Set set(world, state, trouble);
    if (!(seed < world.bounds().members ? set.add_member(seed) : set.add_tells())) continue;
    std::vector<Move> sorted = moves;
    const auto end = std::stable_partition(sorted.begin(), sorted.end(), [&](const Move& one) { return set.contains(one); });
    const auto size = static_cast<std::size_t>(end - sorted.begin());
    // As long as one that is prompt is possible, no second passes, which would change much.
    if (size >= best || std::none_of(sorted.begin(), end, [&](const Move& one) { return world.is_prompt(state, one); })) continue;
    best = size;
    first = std::move(sorted);
  }
  if (!first.empty()) moves = std::move(first);
  return best;
}

}  // namespace plan::simulator
