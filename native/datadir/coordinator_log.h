// MariaDB's tc.log, which lists the transactions that are being committed. A server that dies while it creates or
// removes the file leaves it without a valid header, and no server starts again ("Can't init tc log").
#pragma once

#include <optional>
#include <string>

#include "datadir/directory.h"
#include "datadir/options.h"

namespace plan::datadir {

// The name of such a file, if there is one that lists no transaction. It may be removed while no server runs.
[[nodiscard]] std::optional<std::string> unused_coordinator_log(const Directory& datadir, const Options& options);

}  // namespace plan::datadir
