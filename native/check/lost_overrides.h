// Members of an heir in another module that may be meant as overrides, and override nothing: the parent has made the
// name private, has deleted it, or never offered it.
//
// Only authors and the compilation of a catalog get these findings. The engine compiles such a plan, because stores
// and cached catalogs may hold one.
#pragma once

#include "check/check.h"

namespace plan::check {

// `notes` are those of check().
void check_lost_overrides(const Model& model, const Notes& notes, diagnostics::Diagnostics& diagnostics);

}  // namespace plan::check
