#include "simulator/small_position.h"

#include <optional>

#include "simulator/calm.h"
#include "simulator/differences.h"
#include "simulator/stubborn.h"

namespace plan::simulator {

using explore::Fault;

void SmallPosition::shrink() {
  packed_ = shared_.store.pack(open().state);
  open_.reset();
}

SmallPosition::Open& SmallPosition::open() const {
  if (!open_) open_ = std::make_unique<Open>(Open{shared_.store.unpack(packed_)});
  return *open_;
}

std::size_t SmallPosition::moves() const {
  Open& now = open();
  now.moves = shared_.world.moves(now.state);
  now.enough = shared_.in_every_order ? now.moves.size() : put_enough_first(shared_.world, now.state, now.moves);
  return now.moves.size();
}

std::vector<Fault> SmallPosition::faults() const {
  if (shared_.differences != nullptr) shared_.differences->note(open().state);
  const std::optional<Fault> fault = shared_.calm.look(open().state);
  return fault ? std::vector{*fault} : std::vector<Fault>();
}

std::unique_ptr<explore::Position> SmallPosition::after(std::size_t move) {
  std::vector<Fault> mishaps;
  WorldState next = shared_.world.after(open().state, open().moves[move], mishaps);
  return std::make_unique<SmallPosition>(shared_, std::move(next), std::move(mishaps));
}

}  // namespace plan::simulator
