// The receiver of a state transfer sends nothing, and Galera sets no time limit. If the donor loses power, the joiner
// therefore waits for ever, and can even keep calling itself Primary. With keepalives the kernel ends that connection.
#pragma once

#include <set>
#include <system_error>

namespace plan::watch {

// For the connections of this process that have one of these ports at either end. It needs pidfd_getfd(2), of
// Linux 5.6. A process that has ended is no error.
[[nodiscard]] std::error_code enable_keepalives(int pid, const std::set<int>& ports);

}  // namespace plan::watch
