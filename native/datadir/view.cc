#include "datadir/view.h"

#include <absl/strings/str_join.h>

#include <algorithm>

#include "datadir/lines.h"

namespace plan::datadir {
namespace {

// A server that starts after a crash keeps its name but for the fourth part, which counts such starts.
std::string without_start_count(const std::string& name) {
  std::vector<std::string> parts = absl::StrSplit(name, '-');
  if (parts.size() == 5) parts.erase(parts.begin() + 3);
  return absl::StrJoin(parts, "-");
}

}  // namespace

View parse_view(const std::string& text) {
  View view;
  view.is_from_stop = text.ends_with(kStopMark);
  for (const std::string& line : lines_of(text)) {
    view.has_end = line.starts_with("#vwend");
    if (view.has_end) break;
    const auto words = words_of(line);
    if (words.size() < 2) continue;
    if (words[0] == "my_uuid:") view.own_name = words[1];
    if (words[0] == "view_id:") view.id = line + "\n";
    if (words[0] == "bootstrap:") view.bootstrap = words[1] == "1";
    if (words[0] == "member:") view.members.push_back(words[1]);
  }
  return view;
}

std::optional<std::vector<std::string>> companions(const View& view) {
  if (!view.is_complete() || view.own_name.empty()) return std::nullopt;
  std::vector<std::string> names{without_start_count(view.own_name)};
  for (const std::string& member : view.members) {
    std::string name = without_start_count(member);
    if (std::ranges::find(names, name) == names.end()) names.push_back(std::move(name));
  }
  return names;
}

}  // namespace plan::datadir
