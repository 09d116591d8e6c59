// The positions at which the server has left a Primary component. If another member has recorded such a position in a
// component without this one, Galera has given that seqno out twice, and the two have different rows (invariant S34).
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "watch/member/components.h"
#include "watch/member/seen.h"

namespace plan::watch {

// The data with which galera-unit has started a server
struct StartPosition {
  std::string state_uuid;
  std::int64_t seqno = -1;
  bool is_own = false;  // this member's server was ready with it, so no transfer or restore has brought its last rows

  bool operator==(const StartPosition&) const = default;
};

// `process`: its directory in /proc. Nothing while the start script still runs, or if that is of an earlier release.
[[nodiscard]] std::optional<StartPosition> start_position_of(const std::filesystem::path& process);

// A new server process has started, so the one before has left at that position.
[[nodiscard]] ComponentRecords with_start(ComponentRecords records, const StartPosition& start);

// A server that was frozen may lose its quorum and begin to rejoin between two polls.
[[nodiscard]] bool has_lost_quorum(const Answer& answer, const Component& last);

// The server runs outside its last component. It may rejoin by an incremental transfer, so a later position is not its
// own.
[[nodiscard]] ComponentRecords with_lost_quorum(ComponentRecords records, std::int64_t last_seqno);

// Those with the state UUID of the last record
[[nodiscard]] std::vector<std::int64_t> departures_in(const ComponentRecords& records);

}  // namespace plan::watch
