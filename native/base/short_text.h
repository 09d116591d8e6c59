// Comparisons of keys and names. They are short as a rule, so a call of memcmp would cost more than the comparison.
#pragma once

#include <cstdint>
#include <cstring>
#include <string_view>

namespace plan {

// The first and the last bytes of a text that has at least one Part. They overlap if it has less than two.
template <class Part>
struct Ends {
  explicit Ends(std::string_view text) {
    std::memcpy(&first, text.data(), sizeof(Part));
    std::memcpy(&last, text.data() + text.size() - sizeof(Part), sizeof(Part));
  }
  friend bool operator==(const Ends&, const Ends&) = default;
  Part first, last;
};

inline bool same_text(std::string_view a, std::string_view b) {
  const std::size_t size = a.size();
  if (size != b.size()) return false;
  if (size < 4) return size == 0 || (a.front() == b.front() && a[size / 2] == b[size / 2] && a.back() == b.back());
  if (size < 8) return Ends<std::uint32_t>(a) == Ends<std::uint32_t>(b);
  return size <= 16 ? Ends<std::uint64_t>(a) == Ends<std::uint64_t>(b) : a == b;
}

// A number that equal texts share, computed in constant time. A text of up to kExactTag bytes shares it with no other text.
// Up to kWholeTag bytes, every byte contributes to it.
inline constexpr std::size_t kExactTag = 7, kWholeTag = 16;
inline std::uint64_t tag_of(std::string_view text) {
  if (text.size() > kExactTag) {
    const Ends<std::uint64_t> ends(text);
    const std::uint64_t first = ends.first * 0x9E3779B97F4A7C15ULL;
    return ((first ^ first >> 32) + ends.last + text.size()) | 1ULL << 63;
  }
  std::uint64_t tag = 1;
  for (const char c : text) tag = tag << 8 | static_cast<unsigned char>(c);
  return tag;
}

}  // namespace plan
