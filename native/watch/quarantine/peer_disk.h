// What a member answers on its health port when another one asks whether its disks work.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "watch/member/seen.h"
#include "watch/system/sync_probe.h"

namespace plan::watch {

constexpr std::string_view kDiskPath = "/disk";

struct PeerDisk {
  DiskState state = DiskState::unknown;
  std::string node = "-";  // wsrep_gcomm_uuid
  std::int64_t weight = 0;
  // Of its component. The member that asks may get no answer from its own server.
  std::int64_t view = -1;
  std::int64_t total_weight = 0;
  std::int64_t servers = 0;
  bool writes_stalled = false;

  bool operator==(const PeerDisk&) const = default;
};

// `unknown` for a member that could not go on by itself, such as a joiner, which fails when its donor leaves.
[[nodiscard]] PeerDisk own_disk(const std::optional<Seen>& seen, SyncProbe& probe, SyncProbe::Time now);

// The value of the header Galera-Disk: the fields, with spaces between them. Any other text is read as `unknown`.
[[nodiscard]] std::string disk_header(const PeerDisk& disk);
[[nodiscard]] PeerDisk parse_disk_header(const std::string& text);

}  // namespace plan::watch
