// gvwstate.dat, in which Galera saves the last Primary component so that it can restore it after a crash.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace plan::datadir {

// The last line of a copy that the unit has made at the server's stop
inline constexpr std::string_view kStopMark = "#stopping\n";

struct View {
  // The whole line with its end, as the marks have it; empty if it is missing
  std::string id;
  std::string own_name;
  std::vector<std::string> members;
  // Set for a component that was made with pc.bootstrap, or that Galera has restored
  std::optional<bool> bootstrap;
  bool has_end = false;
  bool is_from_stop = false;

  [[nodiscard]] bool is_complete() const { return has_end && !members.empty(); }
};

[[nodiscard]] View parse_view(const std::string& text);

// The names of this server and the other members, its own first. Nothing for an incomplete view.
[[nodiscard]] std::optional<std::vector<std::string>> companions(const View& view);

}  // namespace plan::datadir
