// The Unix socket on which a database server listens, as the kernel knows it: nobody's settings are read for it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "base/descriptor.h"

namespace plan::watch {

// Its path; nothing while the process listens on none, or is gone.
[[nodiscard]] std::optional<std::string> server_socket(int pid);

// All sockets that the process has open: their descriptors, by inode.
[[nodiscard]] std::map<std::string, int> sockets_of(int pid);

// Passes a copy of each to `use`. A process or socket that has just gone is no error. It needs Linux 5.6.
[[nodiscard]] std::error_code copy_sockets(int pid, const std::function<void(Descriptor)>& use);
// The same for some of its descriptors. `use` also gets the number.
[[nodiscard]] std::error_code copy_sockets(int pid, const std::vector<int>& numbers,
                                           const std::function<void(int, Descriptor)>& use);
[[nodiscard]] std::vector<int> socket_numbers_of(int pid);

}  // namespace plan::watch
