// What a small world leaves out of an engine's snapshot, so that states which behave alike become one.
#pragma once

#include <array>
#include <cstdint>

#include <boost/json/value.hpp>

#include "engine/engine.h"

namespace plan::simulator {

// Removes what only tells how the state came about. All times become `now`. Of several enabled actions, the one that is
// declared first fires afterwards.
void forget_the_past(boost::json::value& snapshot, engine::Instant now);

// A member counts the checks in a row that found its server without a Primary component, and apart from the others. The plans
// compare these counts with at most kLeastCount, or ask whether they are a multiple of kCountCircle.
inline constexpr std::int64_t kLeastCount = 6, kCountCircle = 10;
using Counts = std::array<std::int64_t, 2>;
// Returns them, and sets them to 0.
Counts take_counts(boost::json::value& snapshot);
[[nodiscard]] std::int64_t in_circle(std::int64_t count);

}  // namespace plan::simulator
