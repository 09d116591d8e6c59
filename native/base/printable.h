// Makes text from members and users safe for terminals and logs. PuppetX::Plan::Table.printable does the same in Ruby.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace plan {

// Control characters (C0, DEL, C1), line and paragraph separators, and the characters that reorder bidirectional text.
[[nodiscard]] bool is_unprintable(std::uint32_t code_point);

// Each such character becomes one `replacement`, as does each byte that is not valid UTF-8.
[[nodiscard]] std::string printable(std::string_view text, char replacement = '?');

}  // namespace plan
