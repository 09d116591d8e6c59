// The Unix socket on which a database server listens, as the kernel knows it: nobody's settings are read for it.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace plan::watch {

// Its path; nothing while the process listens on none, or is gone.
[[nodiscard]] std::optional<std::string> server_socket(int pid);

// All sockets that the process has open: their descriptors, by inode.
[[nodiscard]] std::map<std::string, int> sockets_of(int pid);

}  // namespace plan::watch
