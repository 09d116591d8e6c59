// The handover before a stop that no plan has drained, such as `systemctl restart`, a package upgrade or a reboot.
// `galera-watch --hand-over` leaves a notice for the running watcher, and waits for a limited time.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace plan::watch {

struct StopNotice {
  std::string invocation;  // systemd's InvocationID of the server
  bool is_urgent = false;  // the handover must not wait for long work any more
};

// `runs`: the watcher's directory in /run. A notice expires, in case no stop follows.
[[nodiscard]] std::optional<StopNotice> read_stop_notice(const std::string& runs);

// Returns whether this member has ceased to be the writer within `limit`. It does not wait for a watcher that is dead
// or hangs, or for a server whose invocation is in the file `stop-at-once` of `runs`.
[[nodiscard]] bool hand_over_before_stop(const std::string& runs,
                                         std::chrono::milliseconds limit = std::chrono::seconds(10));

}  // namespace plan::watch
