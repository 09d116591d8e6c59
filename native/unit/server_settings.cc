#include "unit/server_settings.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>

#include "datadir/lines.h"
#include "unit/environment.h"

namespace plan::unit {
namespace {

// From a line like "mariadbd  Ver 10.11.19-MariaDB for debian-linux-gnu"
std::optional<datadir::Release> release_in(const std::string& line) {
  constexpr std::string_view kLead = " Ver ";
  const auto start = line.find(kLead);
  if (start == std::string::npos) return std::nullopt;
  const std::vector<std::string> parts = absl::StrSplit(line.substr(start + kLead.size()), '.');
  datadir::Release release;
  if (parts.size() < 3 || !absl::SimpleAtoi(parts[0], &release.major) || !absl::SimpleAtoi(parts[1], &release.minor)) {
    return std::nullopt;
  }
  return release;
}

}  // namespace

std::string ServerSettings::value(const std::string& name) const {
  const auto found = values.find(name);
  return found == values.end() ? "" : found->second;
}

ServerSettings parse_help(const std::string& output) {
  ServerSettings settings;
  for (const std::string& line : datadir::lines_of(output)) {
    if (!settings.release) settings.release = release_in(line);
    if (absl::AsciiStrToLower(line).find("error") != std::string::npos) settings.errors += line + "\n";
    const auto space = line.find(' ');
    if (space == 0 || space == std::string::npos) continue;
    const std::string name = line.substr(0, space);
    const std::string value(absl::StripLeadingAsciiWhitespace(line.substr(space)));
    // MariaDB 11 also has a plugin of this name, and says in a line of its own whether that is on.
    if (name == "wsrep-provider" && (value == "ON" || value == "OFF" || value.starts_with("FORCE"))) continue;
    settings.values.emplace(name, value == "(No default value)" ? "" : value);
  }
  return settings;
}

// With the real data directory, the server would write to it.
ServerSettings ask_settings(const std::string& program, const Words& arguments) {
  return parse_help(run(Words{program} + arguments + Words{"--datadir=/nonexistent", "--verbose", "--help"}).output);
}

datadir::Options ask_options(const std::string& program, const Words& arguments) {
  Words in_front, others;
  for (const std::string& one : arguments) (datadir::chooses_option_files(one) ? in_front : others).push_back(one);
  const Finished printed = run(Words{program} + in_front + Words{"--print-defaults"}, {.captures_errors = false});
  if (!printed.ok()) throw Failure("failed to read the server's configuration: correct the file that mariadbd names");
  return datadir::split_printed_defaults(printed.output) + others;
}

}  // namespace plan::unit
