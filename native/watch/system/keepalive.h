// Ends the connections of another process whose peer is gone without a close. A peer that has forgotten a connection
// answers the first probe with a reset.
//
// Both functions need pidfd_getfd(2), of Linux 5.6. A process that has ended is no error.
#pragma once

#include <set>
#include <string>
#include <system_error>

namespace plan::watch {

// The receiver of a state transfer sends nothing, and Galera sets no time limit. If the donor loses power, the joiner
// therefore waits for ever, and can even keep calling itself Primary. This gives a minute to the connections that have
// one of these ports at either end.
[[nodiscard]] std::error_code enable_keepalives(int pid, const std::set<int>& ports);

// A proxy drops its sessions within seconds of losing a server, which would keep them and their locks for two hours.
// This gives 25 seconds to the connections from these addresses to this port. Call it every few seconds.
[[nodiscard]] std::error_code expire_lost_clients(int pid, int port, const std::set<std::string>& addresses);

}  // namespace plan::watch
