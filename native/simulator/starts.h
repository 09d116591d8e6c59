// What has happened to a formed cluster before a search begins. README.md has the table of these starts.
#pragma once

#include <vector>

#include "explore/search.h"
#include "simulator/small_world.h"

namespace plan::simulator {

// Brings a running cluster into the state that the world's bound `formed` names. Returns the faults on the way.
[[nodiscard]] std::vector<explore::Fault> reach_start(SmallWorld& world, WorldState& state);

}  // namespace plan::simulator
