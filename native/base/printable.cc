#include "base/printable.h"

#include <array>
#include <optional>

namespace plan {
namespace {

struct Character {
  std::uint32_t code_point;
  std::size_t bytes;
};

// The first character of a text that is not empty. An overlong form is invalid: a terminal might decode it.
std::optional<Character> decode(std::string_view text) {
  constexpr std::array<std::uint32_t, 5> kSmallest = {0, 0, 0x80, 0x800, 0x10000};  // by number of bytes
  const auto first = static_cast<unsigned char>(text.front());
  if (first < 0x80) return Character{first, 1};
  const std::size_t bytes = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc0 || first > 0xf4 || text.size() < bytes) return std::nullopt;
  std::uint32_t code_point = first & (0x7fU >> bytes);
  for (const char c : text.substr(1, bytes - 1)) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte & 0xc0U) != 0x80) return std::nullopt;
    code_point = code_point << 6U | (byte & 0x3fU);
  }
  const bool surrogate = code_point >= 0xd800 && code_point <= 0xdfff;
  if (code_point < kSmallest[bytes] || surrogate || code_point > 0x10ffff) return std::nullopt;
  return Character{code_point, bytes};
}

}  // namespace

bool is_unprintable(std::uint32_t code_point) {
  const auto within = [&](std::uint32_t low, std::uint32_t high) { return code_point >= low && code_point <= high; };
  return code_point < 0x20 || within(0x7f, 0x9f) || code_point == 0x61c || within(0x200e, 0x200f) ||
         within(0x2028, 0x202e) || within(0x2066, 0x2069);
}

std::string printable(std::string_view text, char replacement) {
  std::string result;
  while (!text.empty()) {
    const auto character = decode(text);
    const std::size_t bytes = character ? character->bytes : 1;
    if (character && !is_unprintable(character->code_point)) {
      result += text.substr(0, bytes);
    } else {
      result += replacement;
    }
    text.remove_prefix(bytes);
  }
  return result;
}

}  // namespace plan
