// Runs `mariadbd --wsrep-recover`, and ends it if it spins after it has found the position.
//
// If InnoDB purges a table with a long UNIQUE key at that moment, MariaDB 10.11.19 spins for ever and fills the memory.
// The kill loses nothing: the next start applies the same redo log again.
#pragma once

#include <functional>
#include <string_view>

#include "unit/process.h"

namespace plan::unit {

// Passes the log to `use` as it comes. Returns the server's exit code, or 0 after such a kill.
[[nodiscard]] int run_recovery(const Words& command, const std::function<void(std::string_view)>& use);

}  // namespace plan::unit
