// The one thing that an operator should do now. The status and the page both begin with it.
#pragma once

#include <boost/json/value.hpp>

namespace plan::orchestrator {

// The advice of the cause that has the worst severity, its consequences included: {code, members, text}, or null.
// The entries of the overview must be classified.
[[nodiscard]] boost::json::value first_step(const boost::json::object& overview);

}  // namespace plan::orchestrator
