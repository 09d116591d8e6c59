// The buffer pool that the module chooses for a machine (docs/sizing.md).
#pragma once

#include <cstdint>

namespace plan::datadir {

// In bytes; negative on a very small machine. The first GB is for the system, an agent run, the server's other buffers,
// and a rehearsal.
[[nodiscard]] constexpr std::int64_t pool_for(std::int64_t memory) { return (memory - (std::int64_t{1} << 30)) / 2; }

}  // namespace plan::datadir
