// The sockets of a database server, as the kernel knows them.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "base/descriptor.h"
#include "datadir/listener.h"

namespace plan::watch {

using datadir::server_socket;
using datadir::sockets_of;

// Passes a copy of each to `use`. A process or socket that has just gone is no error. It needs Linux 5.6.
[[nodiscard]] std::error_code copy_sockets(int pid, const std::function<void(Descriptor)>& use);
// The same for some of its descriptors. `use` also gets the number.
[[nodiscard]] std::error_code copy_sockets(int pid, const std::vector<int>& numbers,
                                           const std::function<void(int, Descriptor)>& use);
[[nodiscard]] std::vector<int> socket_numbers_of(int pid);

}  // namespace plan::watch
