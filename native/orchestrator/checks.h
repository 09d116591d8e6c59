// Codes and severities of the entries of an overview. The plan has the table; the orchestrator only applies it.
#pragma once

#include <boost/json/object.hpp>

namespace plan::orchestrator {

// Gives each problem, wait, notice and accepted entry of `overview` a `code` and a `severity`, and keeps its `cause`
// only if a problem or wait with that code is there. `answer` is the result of the plan's function `overview`.
void classify_entries(boost::json::object& overview, const boost::json::object& answer);

}  // namespace plan::orchestrator
