// What a watcher tells the watchers of the other members during a failover, in a header of its health port.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace plan::watch {

// A survivor's vote: its server sends keepalives and join messages at the quick pace, and will go on with that for
// longer than any other survivor's timeouts stay short.
struct Vote {
  std::int64_t view = 0;
  std::int64_t segment = 0;
  std::int64_t weight = 0;
  std::set<std::string> dead = {};  // addresses

  bool operator==(const Vote&) const = default;
};

struct Statement {
  enum class Kind : std::uint8_t { none, dead, vote };

  Kind kind = Kind::none;  // `dead`: the process of the watcher's own server has just ended
  Vote vote = {};

  bool operator==(const Statement&) const = default;
};

[[nodiscard]] std::string write_statement(const Statement& statement);
// Text that is no statement, such as the answer of an older watcher, has the kind `none`.
[[nodiscard]] Statement read_statement(const std::string& text);

}  // namespace plan::watch
