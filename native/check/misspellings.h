// Names after a dot that no type vouches for: `$hash.name`, which reads a key, and `$sender.queue`. A misspelt one is
// silently undef, or refused by its receiver.
//
// Such plans can be correct, so the engine compiles them and only their authors get these findings: a warning for a
// name that is close to a known one, and in a strict plan an error for every unknown name. A plan is strict if its
// file, or that of an ancestor in its module, has the line `# check: strict`.
#pragma once

#include "check/check.h"

namespace plan::check {

// `members` and `notes` are those of check().
void check_misspellings(const Model& model, const diagnostics::Sources& sources, const Members& members,
                        const Notes& notes, diagnostics::Diagnostics& diagnostics);

}  // namespace plan::check
