#include "watch/sql/provider_options.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include <absl/strings/str_cat.h>

namespace plan::watch {
namespace {

std::string plugin_variable(std::string option) {
  std::ranges::replace(option, '.', '_');
  return "wsrep_provider_" + option;
}

}  // namespace

std::optional<std::chrono::milliseconds> provider_duration(const std::string& text) {
  const std::string parts = text.starts_with("PT") ? text.substr(2) : text + "S";
  if (parts.empty()) return std::nullopt;
  double seconds = 0;
  for (const char* rest = parts.c_str(); *rest != '\0';) {
    char* unit = nullptr;
    const double count = std::strtod(rest, &unit);
    if (unit == rest || (*unit != 'H' && *unit != 'M' && *unit != 'S')) return std::nullopt;
    seconds += count * (*unit == 'H' ? 3600 : *unit == 'M' ? 60 : 1);
    rest = unit + 1;
  }
  if (!(seconds >= 0 && seconds <= 86400)) return std::nullopt;
  return std::chrono::milliseconds(std::llround(seconds * 1000));
}

ProviderOptions::ProviderOptions(const std::vector<std::vector<std::string>>& variables) {
  for (const auto& row : variables) variables_[row.at(0)] = row.at(1);
}

Result<ProviderOptions> ProviderOptions::read(Session& session) {
  const SqlResult result = session.run("SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_%'");
  if (!result.ok()) return Error{"provider_options", result.message};
  return ProviderOptions(result.rows);
}

std::optional<std::string> ProviderOptions::value(const std::string& name) const {
  if (const auto own = variables_.find(plugin_variable(name)); own != variables_.end()) return own->second;
  const auto all = variables_.find("wsrep_provider_options");
  return all == variables_.end() ? std::nullopt : provider_option(all->second, name);
}

std::optional<std::chrono::milliseconds> ProviderOptions::duration(const std::string& name) const {
  return provider_duration(value(name).value_or(""));
}

std::string ProviderOptions::assignment(const std::string& name, const std::string& value) const {
  const std::string variable = plugin_variable(name);
  if (!variables_.contains(variable)) return "SET GLOBAL wsrep_provider_options = '" + name + "=" + value + "'";
  const bool is_number = !value.empty() && value.find_first_not_of("0123456789.") == std::string::npos;
  return "SET GLOBAL " + variable + " = " + (is_number ? value : "'" + value + "'");
}

std::string ProviderOptions::assignment(const std::string& name, std::chrono::milliseconds value) const {
  const std::string seconds = absl::StrCat(std::chrono::duration<double>(value).count());
  return assignment(name, variables_.contains(plugin_variable(name)) ? seconds : "PT" + seconds + "S");
}

}  // namespace plan::watch
