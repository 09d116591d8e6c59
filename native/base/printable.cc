#include "base/printable.h"

#include "base/utf8.h"

namespace plan {

bool is_unprintable(std::uint32_t code_point) {
  const auto within = [&](std::uint32_t low, std::uint32_t high) { return code_point >= low && code_point <= high; };
  return code_point < 0x20 || within(0x7f, 0x9f) || code_point == 0x61c || within(0x200e, 0x200f) ||
         within(0x2028, 0x202e) || within(0x2066, 0x2069);
}

std::string printable(std::string_view text, char replacement) {
  std::string result;
  while (!text.empty()) {
    const auto character = first_code_point(text);
    const std::size_t bytes = character ? character->bytes : 1;
    if (character && !is_unprintable(character->value)) {
      result += text.substr(0, bytes);
    } else {
      result += replacement;
    }
    text.remove_prefix(bytes);
  }
  return result;
}

}  // namespace plan
