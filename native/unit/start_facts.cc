#include "unit/start_facts.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <array>

#include "base/files.h"
#include "datadir/lines.h"
#include "datadir/position.h"
#include "datadir/server_program.h"
#include "unit/environment.h"
#include "unit/memory.h"
#include "unit/self_signed.h"

namespace plan::unit {
namespace {

Words lines_in(const std::filesystem::path& file) { return datadir::lines_of(read_file(file).value_or("")); }

bool is_there(const std::filesystem::path& file) {
  std::error_code hidden;
  return std::filesystem::exists(std::filesystem::symlink_status(file, hidden));
}

std::optional<std::int64_t> chosen_megabytes(const std::string& setting) {
  for (const std::string& line : lines_in(state_directory() / "sizes")) {
    std::int64_t size = 0;
    if (line.starts_with(setting + "=") && line.ends_with('M') &&
        absl::SimpleAtoi(line.substr(setting.size() + 1, line.size() - setting.size() - 2), &size)) {
      return size;
    }
  }
  return std::nullopt;
}

// It leaves a file for the time of its restart, here or there by release. Older releases set a variable.
bool is_called_by_galera_new_cluster() {
  const Words files = datadir::words_of(
      variable("GALERA_NEW_CLUSTER_FILES", "/run/mariadb-wsrep-new-cluster /run/mysqld/wsrep-new-cluster"));
  return !variable("_WSREP_NEW_CLUSTER").empty() || std::ranges::any_of(files, is_there);
}

bool has_replica_channels(const std::filesystem::path& master_info) {
  return std::ranges::any_of(
      std::array{master_info, master_info.parent_path() / ("multi-" + master_info.filename().string())},
      [](const auto& file) {
        std::error_code missing;
        return std::filesystem::file_size(file, missing) > 0 && !missing;
      });
}

void read_data(StartFacts& facts) {
  facts.datadir = datadir::datadir_of(facts.program, facts.options);
  const datadir::Directory directory(facts.datadir);
  facts.has_datadir = directory.exists();
  facts.files = datadir::read_data_files(directory);
  for (const char* table : {"proc", "wsrep_cluster"}) {
    const auto version = datadir::version_of_table(directory, table);
    if (version) facts.newest_writer = std::max(version->release, facts.newest_writer.value_or(version->release));
  }
  facts.has_replica_channels = has_replica_channels(facts.datadir / facts.settings.value("master-info-file"));
}

void read_member_state(StartFacts& facts) {
  facts.is_held = is_held();
  facts.token = read_token();
  facts.boot_id = lines_in(run_directory() / "boot_id").front();
  const std::string invocation = variable("INVOCATION_ID");
  facts.may_only_join =
      !invocation.empty() && std::ranges::count(lines_in(run_directory() / "join-only"), invocation) > 0;
  facts.incarnation = lines_in(state_directory() / "incarnation").front();
  facts.has_served = is_there(state_directory() / "enabled-events");  // files/guard-events writes it at each start
  facts.remembered_position = datadir::remembered_position(run_directory(), facts.datadir);
  facts.pool_megabytes = chosen_megabytes("innodb_buffer_pool_size");
  facts.gcache_megabytes = chosen_megabytes("gcache.size");
  facts.refuses_local_writes = is_there(state_directory() / "refuses-local-writes");
  facts.self_signed_file = self_signed_file();
  facts.cluster_authority = state_directory() / "tls/ca.pem";
}

}  // namespace

std::optional<Token> read_token() {
  if (!is_there(token_file())) return std::nullopt;
  const Words lines = datadir::complete_lines_of(read_file(token_file()).value_or(""));
  if (lines.size() < 2) {
    throw Failure("cannot read " + token_file().string() +
                  ", and mariadbd is not started: 'puppet agent -t' replaces it");
  }
  return Token{lines[0], lines[1]};
}

StartFacts read_start_facts(const Words& arguments) {
  StartFacts facts;
  facts.program = server_program();
  facts.arguments = arguments;
  facts.settings = ask_settings(facts.program, arguments);
  if (!facts.settings.is_accepted()) return facts;
  facts.options = ask_options(facts.program, arguments);
  read_data(facts);
  read_member_state(facts);
  facts.intact_folder = intact_folder();
  facts.memory_bytes = usable_memory(variable("GALERA_ROOT", "/"));
  if (std::uintmax_t bytes = 0; absl::SimpleAtoi(variable("GALERA_MOST_TABLE_BYTES"), &bytes))
    facts.most_table_bytes = bytes;
  facts.gcache_library = variable("GALERA_GCACHE_LIBRARY");
  facts.preloaded = variable("LD_PRELOAD");
  facts.guards_events = !variable("GALERA_GUARDS_EVENTS").empty();
  facts.guards_replica = !variable("GALERA_GUARDS_REPLICA").empty();
  facts.by_galera_new_cluster = is_called_by_galera_new_cluster();
  return facts;
}

}  // namespace plan::unit
