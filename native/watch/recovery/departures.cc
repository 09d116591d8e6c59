#include "watch/recovery/departures.h"

#include <fstream>
#include <sstream>
#include <string_view>

namespace plan::watch {

std::optional<StartPosition> start_position_of(const std::filesystem::path& process) {
  constexpr std::string_view kVariable = "GALERA_START_POSITION=";
  std::ifstream environment(process / "environ", std::ios::binary);
  for (std::string entry; std::getline(environment, entry, '\0');) {
    if (!entry.starts_with(kVariable)) continue;
    std::istringstream words(entry.substr(kVariable.size()));
    StartPosition start;
    std::string origin;
    if (!(words >> start.state_uuid >> start.seqno >> origin)) return std::nullopt;
    start.is_own = origin == "own";
    return start;
  }
  return std::nullopt;
}

ComponentRecords with_start(ComponentRecords records, const StartPosition& start) {
  if (records.empty()) return records;
  if (!records.back().left_at) records.back().left_at = start.is_own ? start.seqno : kUnknownDeparture;
  for (ComponentRecord& one : records) {
    // Older data, as from a cold copy, lacks the rows with which the server has left.
    const bool has_rows = one.component.state_uuid == start.state_uuid && one.left_at <= start.seqno;
    if (one.left_at && !has_rows) one.left_at = kUnknownDeparture;
  }
  return records;
}

bool has_lost_quorum(const Answer& answer, const Component& last) {
  if (answer.cluster_status != "Primary" || !answer.view) return true;
  return answer.view != last.view && answer.local_state.value_or("").starts_with("Joining");
}

ComponentRecords with_lost_quorum(ComponentRecords records, std::int64_t last_seqno) {
  if (records.empty() || records.back().left_at) return records;
  records.back().left_at = last_seqno;
  records.back().unapplied_view.reset();
  return records;
}

std::vector<std::int64_t> departures_in(const ComponentRecords& records) {
  std::vector<std::int64_t> all;
  for (const ComponentRecord& one : records) {
    if (one.component.state_uuid != records.back().component.state_uuid) continue;
    // A power cut may have undone the end of the incremental transfer that led to this component.
    if (one.left_at && *one.left_at >= one.component.from) all.push_back(*one.left_at);
  }
  return all;
}

}  // namespace plan::watch
