// What MariaDB's unit tells its commands, and where a member has its files. Tests replace the paths by variables.
#pragma once

#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>

#include "datadir/directory.h"

namespace plan::unit {

// Ends a command with this message in the unit's log.
class Failure : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// Writes a line to the unit's log.
void say(std::string_view message);
// Passes on what another program has logged.
void show_log(std::string_view lines);

// The value of a variable; `otherwise` if it is unset or empty.
[[nodiscard]] std::string variable(const char* name, std::string_view otherwise = {});

[[nodiscard]] std::filesystem::path state_directory();
// On a file system that is empty after each boot
[[nodiscard]] std::filesystem::path run_directory();
[[nodiscard]] std::filesystem::path token_file();
// Whether the cluster's plan keeps the server stopped
[[nodiscard]] bool is_held();

[[nodiscard]] std::string host_name();
// The folder that shows that no transfer has begun to replace the data on this host
[[nodiscard]] std::string intact_folder();
// The path of mariadbd. Throws Failure if it is not installed.
[[nodiscard]] std::string server_program();

// Older units of MariaDB run all commands but the server as root. What root creates in the data directory no server
// could use, and root must not follow the links of the server's account. There is no way back.
void become_owner_of(const datadir::Directory& directory);

}  // namespace plan::unit
