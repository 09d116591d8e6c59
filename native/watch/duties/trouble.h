// The rule for a server that does not commit or does not answer. Its question is whether the cause would follow the
// clients to the next writer. If it would, a move only cuts their sessions.
//
// native/tests/watch/writer_table_test.cc plays each kind of trouble with each kind of traffic through this rule.
#pragma once

#include <cstdint>

#include "watch/duties/conditions.h"

namespace plan::watch {

enum class Trouble : std::uint8_t {
  none,  // or nothing that sets this member apart, such as a schema change

  // The cause stays on this member.
  isolated,
  disk_hangs,
  stalled_here,  // by a full disk, a state transfer, or a lock that did not come through the write port
  hangs,         // it has answered nobody, and may have a deadlock

  // The cause would follow.
  overloaded,  // or its disk hangs, and would stop the next writer, too
  client_lock,
};

// The server has committed nothing, or answered nobody, for 20 seconds, and has waited for a disk meanwhile.
[[nodiscard]] bool is_held_by_disk(const Seen& seen);

[[nodiscard]] Trouble diagnose(const Seen& seen, const Circumstances& circumstances);

}  // namespace plan::watch
