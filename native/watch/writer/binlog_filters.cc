#include "watch/writer/binlog_filters.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <set>

#include "datadir/options.h"
#include "watch/system/log.h"

namespace plan::watch {

std::vector<std::string> server_options(int pid) {
  std::vector<std::string> options;
  std::FILE* printed = ::popen("my_print_defaults --mysqld", "re");
  std::array<char, 4096> line{};
  while (printed != nullptr && std::fgets(line.data(), line.size(), printed) != nullptr) {
    options.emplace_back(line.data(), std::strcspn(line.data(), "\n"));
  }
  if (printed == nullptr || ::pclose(printed) != 0) {
    say(Level::warning,
        "my_print_defaults has failed, so replication filters and wsrep_sync_wait in option files go unnoticed");
  }
  std::ifstream arguments("/proc/" + std::to_string(pid) + "/cmdline");
  for (std::string one; std::getline(arguments, one, '\0');) options.push_back(one);
  return options;
}

bool filters_schema(const std::vector<std::string>& options, const std::string& schema) {
  std::set<std::string> only, ignored;
  for (const std::string& option : options) {
    const datadir::Option setting(option);
    if (setting.value && setting.sets("binlog_do_db", "binlog_do")) only.insert(*setting.value);
    if (setting.value && setting.sets("binlog_ignore_db", "binlog_ig")) ignored.insert(*setting.value);
  }
  return only.empty() ? ignored.contains(schema) : !only.contains(schema);
}

}  // namespace plan::watch
