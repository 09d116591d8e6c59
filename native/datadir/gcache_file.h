// Galera's gcache, from which a donor serves incremental transfers.
#pragma once

#include <cstdint>
#include <filesystem>
#include <istream>
#include <optional>

#include "datadir/options.h"

namespace plan::datadir {

[[nodiscard]] std::filesystem::path gcache_file(const std::filesystem::path& datadir, const Options& options);

// The highest seqno in the newest segment of a ring buffer. Nothing if it was closed in order, or in any doubt.
//
// After a crash, Galera scans its whole gcache, which takes seconds for each GB that was never written. It then
// discards the result unless that reaches the server's position, as it seldom does after a power cut during commits.
// Reading only the headers of the newest write sets shows that beforehand.
[[nodiscard]] std::optional<std::int64_t> end_of_crashed_gcache(std::istream& file);

}  // namespace plan::datadir
