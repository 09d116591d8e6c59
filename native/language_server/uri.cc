#include "language_server/uri.h"

#include <algorithm>
#include <cctype>

#include "base/percent.h"

namespace plan::language_server {

std::string path_of_uri(std::string_view uri) {
  constexpr std::string_view kScheme = "file:";
  const auto same_letter = [](unsigned char found, char wanted) { return std::tolower(found) == wanted; };
  if (!std::ranges::equal(uri.substr(0, kScheme.size()), kScheme, same_letter)) return std::string(uri);
  std::string_view rest = uri.substr(kScheme.size());
  if (rest.starts_with("//")) rest.remove_prefix(std::min(rest.find('/', 2), rest.size()));      // the host is optional
  if (!rest.starts_with('/')) return std::string(uri);
  return percent_decode(rest).value_or(std::string(rest));
}

std::string uri_of_path(std::string_view path) {
  if (!path.starts_with('/')) return std::string(path);      // a URI that is no file's
  return "file://" + percent_encode(path, "/");
}

}  // namespace plan::language_server
