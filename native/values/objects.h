// The payloads of values. For this layer only.
#pragma once

#include <string>
#include <string_view>

#include "values/value.h"

namespace plan::values {

struct TextObject : Object {          // regexp, semver, semver_range, uri, binary
  std::string text;
};

struct TypeObject : Object {
  types::TypePtr type;
};

struct SensitiveObject : Object {
  Value inner;
};

struct NanosecondsObject : Object {   // timespan, timestamp
  std::int64_t nanoseconds = 0;
};

// The depth of what holds a value this deep; raises where that is too much.
[[nodiscard]] std::uint32_t depth_around(std::uint32_t inner);

inline std::size_t spread(std::uint64_t bits) {
  bits ^= bits >> 33;
  bits *= 0xFF51AFD7ED558CCDULL;
  return bits ^ bits >> 33;
}

[[nodiscard]] std::size_t hash_of_long_string(std::string_view text);
inline std::size_t hash_of_string(std::string_view text, std::uint64_t tag) { return text.size() <= kWholeTag ? spread(tag) : hash_of_long_string(text); }
inline std::size_t hash_of_string(std::string_view text) { return hash_of_string(text, tag_of(text)); }
inline constexpr std::size_t kUnindexed = 8;   // hashes up to this size are searched from front to back

}  // namespace plan::values
