// The options of mariadbd, from its files and its arguments.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace plan::datadir {

// In the order in which the server reads them, each like `--name=value`
using Options = std::vector<std::string>;

struct Option {
  explicit Option(const std::string& text);

  // In lower case, with underscores, and without `loose_`, which only makes an unknown option no error
  std::string name;
  // Nothing without '='
  std::optional<std::string> value;

  // The name without prefixes such as `skip_`
  [[nodiscard]] std::string stem() const;
  // `shortest`: the shortest abbreviation of the setting that mariadbd accepts.
  [[nodiscard]] bool sets(std::string_view setting, std::string_view shortest) const;
};

// The output of `mariadbd --print-defaults`, which separates options by spaces, although values may contain some.
[[nodiscard]] Options split_printed_defaults(const std::string& output);

// Whether an argument chooses the option files. mariadbd takes these only in front of all others.
[[nodiscard]] bool chooses_option_files(std::string_view argument);

// The last value of a setting. Nothing if there is none, or if it is empty.
[[nodiscard]] std::optional<std::string> last_value(const Options& options, std::string_view setting,
                                                    std::string_view shortest = {});

// One of Galera's options in the value of wsrep_provider_options
[[nodiscard]] std::optional<std::string> provider_option(const std::string& list, std::string_view name);

}  // namespace plan::datadir
