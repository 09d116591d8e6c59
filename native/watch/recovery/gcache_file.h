// After a crash, Galera scans its whole gcache, which takes seconds for each GB that was never written. It then
// discards the result unless that reaches the server's position, as it seldom does after a power cut during commits.
// Reading only the headers of the newest write sets shows that beforehand.
#pragma once

#include <cstdint>
#include <istream>
#include <optional>

namespace plan::watch {

// The highest seqno in the newest segment of a ring buffer. Nothing if it was closed in order, or in any doubt.
[[nodiscard]] std::optional<std::int64_t> end_of_crashed_gcache(std::istream& file);

}  // namespace plan::watch
