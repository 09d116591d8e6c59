// Makes a system call that may hang with a disk, such as fsync, in a child process.
//
// No signal ends a thread in such a call. In the watcher's own process it would keep a killed watcher from ending, and
// so keep the next one from its health port, and from thawing the server.
#pragma once

#include <functional>
#include <system_error>

namespace plan::watch {

// Waits for `call`, which returns false and leaves errno set if it fails. It may only use async-signal-safe functions.
// It has none of the watcher's descriptors, except before Linux 5.9.
[[nodiscard]] std::error_code call_in_child(const std::function<bool()>& call);

}  // namespace plan::watch
