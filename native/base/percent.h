// Percent-encoding (RFC 3986), and the query of a URL. Boost.URL cannot replace this: Debian's archive of it does not
// link into the extension, and from Boost 1.83 on it cannot be compiled from its headers.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace plan {

// Unreserved characters and those in `keep` stay as they are.
[[nodiscard]] std::string percent_encode(std::string_view text, std::string_view keep = "");

// Nothing if an escape is invalid, or if the result has a control character. A plus sign stays one.
[[nodiscard]] std::optional<std::string> percent_decode(std::string_view text);

using Query = std::map<std::string, std::string>;

// Decodes "a=1&b". The last value of a repeated name counts. Nothing if a name or value cannot be decoded.
[[nodiscard]] std::optional<Query> parse_query(std::string_view text);

}  // namespace plan
