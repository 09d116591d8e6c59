// Finds in /proc what a database server does that can take hours, with the kernel's counters for it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "watch/member/seen.h"

namespace plan::watch {

// By thread that waits for a disk: how often it has waited
using DiskWaits = std::map<std::string, std::int64_t>;

// `process`: its directory in /proc
[[nodiscard]] DiskWaits disk_waits_of(const std::filesystem::path& process);

struct LongWork {
  std::string task;  // "recovery", "start", "transfer", "shutdown", "donation" or "upgrade"
  int pid = 0;       // of the server
  std::int64_t cpu_ms = 0;
  std::int64_t read_bytes = 0;
  std::int64_t written_bytes = 0;
  DiskWaits disk_waits = {};
  std::optional<std::int64_t> pages_left = {};  // in the last batch of a recovery, by InnoDB's log
  bool by_mariabackup = false;                  // of a donation
};

struct WorkSources {
  std::string service;
  std::filesystem::path proc = "/proc";
  std::filesystem::path recovery_log = "/run/galera-member/recovery.log";  // of an agent run's recovery
};

// Nothing if there is no such work, or its counters cannot be read.
[[nodiscard]] std::optional<LongWork> find_long_work(const WorkSources& sources, Server server);

// About how much a full state transfer from this data directory sends. It takes long with many tables.
[[nodiscard]] std::int64_t transfer_bytes(const std::filesystem::path& datadir);

[[nodiscard]] std::vector<int> pids_in_unit(const WorkSources& sources);

}  // namespace plan::watch
