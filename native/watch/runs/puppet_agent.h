// Puppet's agent on this node, by the files that its runs write.
#pragma once

#include "watch/member/card.h"
#include "watch/member/seen.h"

namespace plan::watch {

// A lock whose process is gone, or is none of Puppet's by now, counts for nothing, as Puppet has it.
[[nodiscard]] AgentState agent_state(const Agent& agent);

// Without its catalog a run has nothing to apply.
[[nodiscard]] bool has_catalog(const Agent& agent);

// A note that is missing or unreadable names no obstacle.
[[nodiscard]] LastRun last_run(const Agent& agent);

}  // namespace plan::watch
