#include "datadir/server_program.h"

#include <absl/strings/ascii.h>
#include <unistd.h>

#include "base/files.h"
#include "datadir/directory.h"
#include "datadir/lines.h"

namespace plan::datadir {
namespace {

bool is_program(const std::string& path) {
  std::error_code missing;
  return std::filesystem::is_regular_file(path, missing) && ::access(path.c_str(), X_OK) == 0;
}

}  // namespace

// The unit of newer releases has a shell call the server at the end of its command.
std::optional<std::string> program_in_unit(const std::string& unit_file) {
  for (const std::string& line : lines_of(read_file(unit_file).value_or(""))) {
    const auto start = absl::StripLeadingAsciiWhitespace(line).substr(0, 1);
    if (start == "#" || start == ";") continue;
    for (const auto part : absl::StrSplit(line, absl::ByAnyChar(" \t\r\"'="))) {
      std::string word(part);
      word.erase(0, word.find_first_not_of("-@:+!"));  // the prefixes of a command, which are for systemd
      const bool is_server = word.ends_with("/mariadbd") || word.ends_with("/mysqld");
      if (is_server && word.starts_with('/') && is_program(word)) return word;
    }
  }
  return std::nullopt;
}

std::optional<std::string> find_server_program(const std::string& unit_file) {
  if (auto program = program_in_unit(unit_file)) return program;
  // Up to MariaDB 10.4 only the second name exists.
  for (const char* name : {"mariadbd", "mysqld"}) {
    for (const std::string folder : {"/usr/sbin/", "/usr/libexec/", "/usr/bin/"}) {
      if (is_program(folder + name)) return folder + name;
    }
  }
  return std::nullopt;
}

std::filesystem::path datadir_of(const std::string& program, const Options& options) {
  if (const auto configured = last_value(options, "datadir")) return *configured;
  // Debian forky builds MariaDB with this one. `mariadbd --help` would show it, too, but writes to the directory.
  const std::string other = "/var/lib/mariadb";
  if (Directory(other).exists() && read_file(program).value_or("").find(other) != std::string::npos) return other;
  return "/var/lib/mysql";
}

}  // namespace plan::datadir
