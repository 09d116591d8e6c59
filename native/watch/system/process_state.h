// Whether a process will ever run its own code again, as the kernel knows it.
#pragma once

#include <filesystem>

namespace plan::watch {

// True if the process is gone, frees its memory, or dumps core. It keeps its sockets open during the last two, which
// can take many seconds. `process`: its directory in /proc
[[nodiscard]] bool has_ended(const std::filesystem::path& process);

}  // namespace plan::watch
