// The settings that a member's server gets by arguments, because an option file cannot have them. All is pure.
#pragma once

#include "unit/start_rule.h"

namespace plan::unit {

// Shrinks the buffer pool that the module chose, if it no longer fits the memory. The crash recovery needs this, too.
void fit_buffer_pool(const StartFacts& facts, Start& start);

void add_member_settings(const StartFacts& facts, Start& start);

}  // namespace plan::unit
