// The options of the Galera library in a running server. With the plugin wsrep-provider, which recent releases load,
// each option is a variable of its own, and wsrep_provider_options cannot be set.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "datadir/options.h"
#include "watch/sql/session.h"

namespace plan::watch {

using datadir::provider_option;

// Galera writes durations as in ISO 8601, such as PT7.5S or PT1M30S. The plugin writes seconds.
[[nodiscard]] std::optional<std::chrono::milliseconds> provider_duration(const std::string& text);

class ProviderOptions {
 public:
  // Rows of SHOW VARIABLES: name and value
  explicit ProviderOptions(const std::vector<std::vector<std::string>>& variables);
  [[nodiscard]] static Result<ProviderOptions> read(Session& session);

  // Names are Galera's, such as "evs.suspect_timeout".
  [[nodiscard]] std::optional<std::string> value(const std::string& name) const;
  [[nodiscard]] std::optional<std::chrono::milliseconds> duration(const std::string& name) const;

  // The statement that sets an option. Neither name nor value is escaped, so they must not come from outside.
  [[nodiscard]] std::string assignment(const std::string& name, const std::string& value) const;
  [[nodiscard]] std::string assignment(const std::string& name, std::chrono::milliseconds value) const;

 private:
  std::map<std::string, std::string> variables_;
};

}  // namespace plan::watch
