// What a member is fit for. The health port, the election, proxies, donors, backups and planned stops all read the
// result of assess(), and have no list of faults of their own. docs/duties.md is the manual's page.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "watch/duties/conditions.h"

namespace plan::watch {

// Whether a member can be the writer, from worst to best
enum class Fitness : std::uint8_t {
  unfit,
  leaving,   // it hands over, even without a successor
  damaged,   // the last choice; it hands over to a better member
  desynced,  // the second choice; it hands over to a better member
  suspect,   // like `doubted`, and behind such a member
  doubted,   // the last choice; it stays the writer if it was that before the doubt
  reserve,   // the second choice; it hands over to a member that has been fit for a minute
  busy,      // the second choice; it stays the writer
  fit,
  overloaded,  // it stays the writer, and takes no part in the election
  unknown,     // the watcher cannot check it
};

// Whether it gets the clients of a proxy's read port, from worst to best
enum class Readers : std::uint8_t {
  closed,
  full,  // only those that it has, and the writer does not take the others
  keep,  // only those that it has
  last,  // new ones only if no other member can serve them
  open,
};

// When a proxy closes the sessions of a member that takes no new ones, through either port
enum class Cutting : std::uint8_t {
  as_usual,
  once_replaced,  // only when another member holds the role: its storage may hang on all members
  at_once,        // also without a successor in sight: its rows may be old
};

struct Assessment {
  Fitness writer = Fitness::fit;
  Readers readers = Readers::open;
  std::string_view refusal = {};  // the health port's sentence, if that answers 503
  std::string_view cause = "available";
  DutyReport report = {};
  Cutting cutting = Cutting::as_usual;
};

// The worst value of each duty among the table's rows that apply. Without evidence, a member keeps its duties.
[[nodiscard]] Assessment assess(const Seen& seen, const Circumstances& circumstances);

// For the health port: "member=db1 writer=no readers=yes donor=yes backup=yes codes=read_only"
[[nodiscard]] std::string duty_header(const Seen& seen);

}  // namespace plan::watch
