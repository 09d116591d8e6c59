// A small world as the search sees it.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "explore/search.h"
#include "simulator/small_world.h"
#include "simulator/state_store.h"

namespace plan::simulator {

class Calm;
class Differences;
class SmallPosition final : public explore::Position {
 public:
  struct Shared {
    SmallWorld& world;
    Calm& calm;
    StateStore& store;
    Differences* differences;                        // or null
    bool in_every_order;                             // also where one order is enough
  };
  SmallPosition(const Shared& shared, WorldState state, std::vector<explore::Fault> mishaps)
      : shared_(shared), open_(std::make_unique<Open>(Open{std::move(state), std::move(mishaps)})) {}

  [[nodiscard]] std::string key() const override { return SmallWorld::key(open().state); }
  [[nodiscard]] const std::vector<explore::Fault>& mishaps() const override { return open().mishaps; }
  [[nodiscard]] std::vector<explore::Fault> faults() const override;
  void shrink() override;
  [[nodiscard]] std::size_t moves() const override;
  [[nodiscard]] std::size_t enough() const override { return open().enough; }
  [[nodiscard]] std::unique_ptr<Position> after(std::size_t move) override;

 private:
  struct Open {
    WorldState state;
    std::vector<explore::Fault> mishaps = {};
    std::vector<Move> moves = {};                    // once they were asked for
    std::size_t enough = 0;                          // the first ones of them
  };
  [[nodiscard]] Open& open() const;

  const Shared& shared_;
  mutable std::unique_ptr<Open> open_;               // null while it is packed
  StateStore::Packed packed_;
};

}  // namespace plan::simulator
