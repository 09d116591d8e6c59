// Galera's files and this module's marks are lines of words.
#pragma once

#include <absl/strings/str_split.h>

#include <string>
#include <vector>

namespace plan::datadir {

[[nodiscard]] inline std::vector<std::string> lines_of(const std::string& text) { return absl::StrSplit(text, '\n'); }

// Without a last line that has no end: a truncated number would look like a smaller one.
[[nodiscard]] inline std::vector<std::string> complete_lines_of(const std::string& text) {
  auto lines = lines_of(text);
  lines.pop_back();
  return lines;
}

[[nodiscard]] inline std::vector<std::string> words_of(const std::string& line) {
  return absl::StrSplit(line, absl::ByAnyChar(" \t\r\n"), absl::SkipEmpty());
}

}  // namespace plan::datadir
