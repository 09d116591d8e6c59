// A place in a cluster's history, and how the crash recovery of mariadbd reports it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace plan::datadir {

inline constexpr std::string_view kZeroUuid = "00000000-0000-0000-0000-000000000000";

struct Position {
  std::string uuid;
  std::int64_t seqno = -1;

  bool operator==(const Position&) const = default;
};

// Well formed, and not the zero UUID
[[nodiscard]] bool is_state_uuid(std::string_view text);

// From UUID:SEQNO, which a GTID may follow.
[[nodiscard]] Position parse_position(const std::string& text);

// The position in the log of `mariadbd --wsrep-recover`, as the server takes it at its start.
[[nodiscard]] std::optional<std::string> recovered_position(const std::string& log);

// A recovery takes seconds, so an agent run leaves its result in the run directory, with the size and times of InnoDB's
// log. Each transaction is written to that log, so the position holds as long as these stay the same.
void remember_position(const std::filesystem::path& run_directory, const std::filesystem::path& datadir,
                       const std::string& position);
// Only for a server that has its log in the data directory.
[[nodiscard]] std::optional<std::string> remembered_position(const std::filesystem::path& run_directory,
                                                             const std::filesystem::path& datadir);

}  // namespace plan::datadir
