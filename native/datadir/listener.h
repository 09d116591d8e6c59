// The Unix socket on which a running server listens, as the kernel knows it. Its option files may name another by now.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace plan::datadir {

// Nothing while the process listens on none, or is gone. A server may have very many open files, so these are only
// searched if nobody listens at the `expected` path.
[[nodiscard]] std::optional<std::string> server_socket(int pid, const std::string& expected = {});

// All sockets that the process has open: their descriptors, by inode.
[[nodiscard]] std::map<std::string, int> sockets_of(int pid);

}  // namespace plan::datadir
