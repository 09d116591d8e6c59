// Records why a joiner's state transfer has failed, and delays further attempts, each of which costs a donor a whole
// copy.
#pragma once

#include <chrono>

namespace plan::unit {

// As root, when the server has failed
void record_failed_transfer();

// As root, when the server has started or was stopped
void forget_failed_transfers();

[[nodiscard]] std::chrono::seconds wait_before_next_transfer();

// Returns early if the plan holds the member.
void wait_after_failed_transfers();

}  // namespace plan::unit
