#pragma once

#include <string>
#include <string_view>

namespace plan::functions {

// The digest in lower-case hexadecimal, as `sha256()` returns it in a plan.
[[nodiscard]] std::string sha256_hex(std::string_view text);

}  // namespace plan::functions
