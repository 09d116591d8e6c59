#include "watch/quarantine/peer_disk.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <vector>

namespace plan::watch {
namespace {

constexpr std::array<std::string_view, 4> kDiskStates{"unknown", "testing", "works", "hangs"};  // by DiskState

}  // namespace

PeerDisk own_disk(const std::optional<Seen>& seen, SyncProbe& probe, SyncProbe::Time now) {
  if (!seen) return {};
  if (seen->disk_stuck && seen->slow_disk) return {.state = DiskState::hangs};
  const Answer& answer = seen->answer;
  const bool has_data = answer.local_state == "Synced" || answer.local_state == "Donor/Desynced";
  if (answer.cluster_status != "Primary" || !has_data || !answer.node || !answer.view) return {};
  // The watcher's own mounts are read-only.
  std::vector<std::string> directories = answer.directories;
  for (std::string& path : directories) path.insert(0, "/proc/" + std::to_string(seen->pid) + "/root");
  return {.state = probe.check(directories, now),
          .node = *answer.node,
          .weight = answer.weight.value_or(1),
          .view = *answer.view,
          .total_weight = answer.cluster_weight.value_or(0),
          .servers = answer.servers,
          .writes_stalled = seen->writes_stalled};
}

std::string disk_header(const PeerDisk& disk) {
  std::ostringstream fields;
  fields << kDiskStates.at(static_cast<std::size_t>(disk.state)) << ' ' << printable(disk.node) << ' ' << disk.weight
         << ' ' << disk.view << ' ' << disk.total_weight << ' ' << disk.servers << ' ' << disk.writes_stalled;
  return fields.str();
}

PeerDisk parse_disk_header(const std::string& text) {
  constexpr std::int64_t kMaxWeight = 255;
  PeerDisk disk;
  std::string state;
  std::istringstream fields(text);
  fields >> state >> disk.node >> disk.weight >> disk.view >> disk.total_weight >> disk.servers >> disk.writes_stalled;
  const auto* found = std::ranges::find(kDiskStates, state);
  if (!fields || found == kDiskStates.end() || disk.weight < 0 || disk.weight > kMaxWeight) return {};
  disk.state = static_cast<DiskState>(found - kDiskStates.begin());
  return disk;
}

}  // namespace plan::watch
