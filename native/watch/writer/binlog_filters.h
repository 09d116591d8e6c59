// Galera replicates only what passes binlog_do_db and binlog_ignore_db, also without a binary log. Before MariaDB 11.2,
// such a server does not show these options.
#pragma once

#include <string>
#include <vector>

namespace plan::watch {

// Those in the option files, and the arguments of this process
[[nodiscard]] std::vector<std::string> server_options(int pid);
[[nodiscard]] bool filters_schema(const std::vector<std::string>& options, const std::string& schema);

}  // namespace plan::watch
