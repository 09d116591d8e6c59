// Asks mariadbd about its configuration. Neither question needs any data.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "datadir/options.h"
#include "datadir/system_tables.h"
#include "unit/process.h"

namespace plan::unit {

// What the server makes of its settings, by all its files and arguments and in whatever spelling
struct ServerSettings {
  std::optional<datadir::Release> release;
  // By names such as wsrep-on
  std::map<std::string, std::string> values;
  // The lines that name an error
  std::string errors;

  // Empty if there is none
  [[nodiscard]] std::string value(const std::string& name) const;
  [[nodiscard]] bool has_wsrep_on() const { return value("wsrep-on") == "TRUE"; }
  // A server that rejects its configuration lists no settings.
  [[nodiscard]] bool is_accepted() const { return !(value("wsrep-on") + value("wsrep-provider")).empty(); }
};

// From the output of `mariadbd --verbose --help`
[[nodiscard]] ServerSettings parse_help(const std::string& output);

[[nodiscard]] ServerSettings ask_settings(const std::string& program, const Words& arguments);

// All options of its files and these arguments. Throws Failure if it rejects the files.
[[nodiscard]] datadir::Options ask_options(const std::string& program, const Words& arguments);

}  // namespace plan::unit
