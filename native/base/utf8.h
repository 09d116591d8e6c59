// UTF-8 for strings and string views. Boost.Nowide does the work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>

#include <boost/nowide/utf/utf.hpp>

namespace plan {

// Has is_lead() and is_trail() for a byte, and width() for a code point.
using Utf8 = boost::nowide::utf::utf_traits<char>;

struct CodePoint {
  std::uint32_t value;
  std::size_t bytes;
};

// Returns nothing if the text is empty or begins with invalid UTF-8, such as an overlong form or a surrogate.
[[nodiscard]] inline std::optional<CodePoint> first_code_point(std::string_view text) {
  auto next = text.begin();
  const std::uint32_t value = Utf8::decode(next, text.end());
  if (!boost::nowide::utf::is_valid_codepoint(value)) return std::nullopt;
  return CodePoint{value, static_cast<std::size_t>(next - text.begin())};
}

inline void append_utf8(std::string& text, std::uint32_t code_point) {
  Utf8::encode(code_point, std::back_inserter(text));
}

[[nodiscard]] inline std::size_t count_code_points(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), Utf8::is_lead));
}

}  // namespace plan
