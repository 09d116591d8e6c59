// Records in the data directory of a running server what Galera's own files do not say.
#pragma once

#include <string>

namespace plan::unit {

// The server has started: its data is complete, and no state transfer is pending.
void mark_ready(const std::string& pid);

// Keeps the last Primary component, whose record Galera removes at a clean stop, and a rejection of the data.
void mark_stopping(const std::string& pid);

}  // namespace plan::unit
