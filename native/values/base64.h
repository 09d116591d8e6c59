// Base64 of RFC 4648, as Puppet writes a Binary.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <absl/strings/escaping.h>
#include <absl/strings/str_replace.h>

namespace plan::values {

[[nodiscard]] inline std::string base64_encode(std::string_view bytes) { return absl::Base64Escape({bytes.data(), bytes.size()}); }

// Nothing where the text is no Base64. Line feeds are passed over; the URL-safe alphabet is read too.
[[nodiscard]] inline std::optional<std::string> base64_decode(std::string_view text) {
  // Abseil would skip blanks, take '.' for '=' and stop at a null byte. Puppet refuses these.
  if (text.find_first_of(std::string_view(" \t\v\f.\0", 6)) != std::string_view::npos) return std::nullopt;
  const std::string standard = absl::StrReplaceAll({text.data(), text.size()}, {{"-", "+"}, {"_", "/"}});
  std::string bytes;
  if (!absl::Base64Unescape(standard, &bytes)) return std::nullopt;
  return bytes;
}

}  // namespace plan::values
