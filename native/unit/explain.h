// Tells an operator what a start would do, and why.
#pragma once

#include <ostream>

#include "unit/process.h"

namespace plan::unit {

// Changes nothing, and runs no crash recovery. Returns whether the server would start.
[[nodiscard]] bool explain_start(const Words& arguments, std::ostream& out);

}  // namespace plan::unit
