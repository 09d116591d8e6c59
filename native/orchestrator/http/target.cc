#include "orchestrator/http/target.h"

#include <algorithm>

namespace plan::orchestrator::http {

namespace {

// Cuts what stands before `separator` (or all) off the front.
std::string_view take_until(std::string_view& text, char separator) {
  const auto end = std::min(text.find(separator), text.size());
  const std::string_view taken = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return taken;
}

}  // namespace

std::optional<Target> split_target(std::string_view target) {
  const std::string_view path = take_until(target, '?');
  auto query = parse_query(target);
  if (!query) return std::nullopt;
  return Target{path, std::move(*query)};
}

std::optional<std::vector<std::string>> match_path(std::string_view pattern, std::string_view path) {
  std::vector<std::string> taken;
  if (pattern == "/" && path == "/") return taken;   // the one path without a segment
  while (!pattern.empty() && !path.empty()) {
    const std::string_view wanted = take_until(pattern, '/');
    const bool path_ends = path.find('/') == std::string_view::npos, pattern_ends = pattern.empty();
    const std::string_view found = take_until(path, '/');
    if (wanted == "{}") {
      auto decoded = percent_decode(found);
      if (!decoded || decoded->empty()) return std::nullopt;
      taken.push_back(std::move(*decoded));
    } else if (wanted != found) {
      return std::nullopt;
    }
    if (path_ends != pattern_ends) return std::nullopt;   // also a slash too many
  }
  if (!pattern.empty() || !path.empty()) return std::nullopt;
  return taken;
}

}  // namespace plan::orchestrator::http
