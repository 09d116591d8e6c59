// All that decides a start.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "datadir/data_files.h"
#include "datadir/options.h"
#include "datadir/system_tables.h"
#include "unit/local_tables.h"
#include "unit/server_settings.h"

namespace plan::unit {

// The one-shot token of a grant or of an emergency start
struct Token {
  std::string boot_id;
  std::string grant;

  bool operator==(const Token&) const = default;
};

struct Recovery {
  bool has_failed = false;
  // As the server takes it. Nothing if the server has skipped the recovery.
  std::optional<std::string> position = {};
};

struct StartFacts {
  // The server's configuration
  std::string program;
  Words arguments;
  ServerSettings settings;
  datadir::Options options;

  // The data
  std::filesystem::path datadir;
  bool has_datadir = false;
  datadir::DataFiles files;
  std::optional<datadir::Release> newest_writer;
  bool has_replica_channels = false;

  // The member's state
  bool is_held = false;
  std::optional<Token> token;
  // Written with the token, on a file system that is empty after each boot. The kernel's own boot_id is of no use: in a
  // container, a sandboxed service is shown another one than its surroundings.
  std::string boot_id;
  // The fence of a second site could not read its repository (lib/puppet_x/galera/backup/sites/start_check.rb).
  bool may_only_join = false;
  std::string incarnation;
  // Whether a server of this installation has ever been ready
  bool has_served = false;
  std::optional<std::string> remembered_position;
  // The sizes that the member chose when it was new (lib/puppet_x/galera/tuning/chosen_sizes.rb)
  std::optional<std::int64_t> pool_megabytes, gcache_megabytes;
  bool refuses_local_writes = false;
  std::optional<std::string> self_signed_file;
  std::filesystem::path cluster_authority;

  // The machine and the unit
  std::string intact_folder;
  std::optional<std::int64_t> memory_bytes;
  // Copying more would noticeably delay every start.
  std::uintmax_t most_table_bytes = 1'000'000'000;
  // With galera::durable_gcache, its library; and LD_PRELOAD of the site, such as jemalloc
  std::string gcache_library, preloaded;
  bool guards_events = false;
  bool guards_replica = false;
  bool by_galera_new_cluster = false;

  // These take time, and are only found when decide_start() asks for them.
  std::optional<Recovery> recovery;
  std::optional<LocalTables> local_tables;
  std::optional<std::string> watchers_answers;
};

// Changes nothing. Throws Failure or FileError for what cannot be read.
[[nodiscard]] StartFacts read_start_facts(const Words& arguments);

// Throws Failure for one that is there, but cannot be read.
[[nodiscard]] std::optional<Token> read_token();

}  // namespace plan::unit
