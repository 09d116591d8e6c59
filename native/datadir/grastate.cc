#include "datadir/grastate.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>

#include "datadir/lines.h"
#include "datadir/position.h"

namespace plan::datadir {

// Galera, too, ignores a last line that has no end.
Grastate parse_grastate(const std::string& text) {
  Grastate state;
  for (const std::string& line : complete_lines_of(text)) {
    const auto words = words_of(line);
    if (words.size() < 2) continue;
    const std::string& value = words[1];
    if (words[0] == "uuid:") {
      state.uuid = is_state_uuid(value) ? std::optional(value) : std::nullopt;
      state.has_zero_uuid = value == kZeroUuid;
    }
    if (words[0] == "seqno:" && !absl::SimpleAtoi(value, &state.seqno)) state.seqno = -1;
    if (words[0] == "safe_to_bootstrap:") state.safe_to_bootstrap = value == "1";
  }
  if (!state.uuid || state.seqno < 0) state.seqno = -1;
  return state;
}

std::string changed_grastate(const std::string& text, const GrastateChange& change) {
  auto lines = lines_of(text);
  for (std::string& line : lines) {
    if (change.uuid && line.starts_with("uuid:")) line = "uuid:    " + *change.uuid;
    if (change.seqno && line.starts_with("seqno:")) line = "seqno:   " + std::to_string(*change.seqno);
    if (change.safe_to_bootstrap && line.starts_with("safe_to_bootstrap:")) {
      line = *change.safe_to_bootstrap ? "safe_to_bootstrap: 1" : "safe_to_bootstrap: 0";
    }
  }
  return absl::StrJoin(lines, "\n");
}

std::string new_grastate(const std::string& uuid, std::int64_t seqno) {
  return changed_grastate("# GALERA saved state\nversion: 2.1\nuuid:\nseqno:\nsafe_to_bootstrap:\n",
                          {uuid, seqno, true});
}

}  // namespace plan::datadir
