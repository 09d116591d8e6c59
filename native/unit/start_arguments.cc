#include "unit/start_arguments.h"

#include <algorithm>
#include <iterator>

#include "datadir/buffer_pool.h"
#include "datadir/gcache_file.h"
#include "unit/self_signed.h"

namespace plan::unit {
namespace {

// In an option file, these would replace all provider options of another file. The site's own values stay.
void add_provider_options(const StartFacts& facts, const std::string& own, Start& start) {
  if (!facts.settings.values.contains("wsrep-provider-options")) return;
  const auto is_set = [&](const char* name) { return datadir::provider_option(own, name).has_value(); };
  std::string added;
  // The size suits only the data's disk.
  if (facts.gcache_megabytes && !is_set("gcache.size") && !is_set("gcache.dir") && !is_set("gcache.name")) {
    added += "gcache.size=" + std::to_string(*facts.gcache_megabytes) + "M;";
  }
  // A write that has succeeded on one member wins a vote, since its client may have got the acknowledgement.
  if (!is_set("gcs.vote_policy")) added += "gcs.vote_policy=1;";
  if (added.empty()) return;
  if (own.empty()) added.pop_back();
  start.arguments.push_back("--wsrep-provider-options=" + added + own);
}

// native/durable_gcache has the library.
void preload_gcache_library(const StartFacts& facts, Start& start) {
  if (facts.gcache_library.empty()) return;
  start.variables["LD_PRELOAD"] = facts.preloaded + (facts.preloaded.empty() ? "" : ":") + facts.gcache_library;
  start.variables["GALERA_DURABLE_GCACHE"] = datadir::gcache_file(facts.datadir, facts.options);
}

}  // namespace

void fit_buffer_pool(const StartFacts& facts, Start& start) {
  constexpr std::int64_t kMegabyte = 1 << 20, kStepMegabytes = 128;
  if (!facts.pool_megabytes || !facts.memory_bytes) return;
  const std::string chosen = std::to_string(*facts.pool_megabytes);
  Words pools;
  std::ranges::copy_if(facts.options, std::back_inserter(pools), [](const std::string& text) {
    return datadir::Option(text).sets("innodb_buffer_pool_size", "innodb_buffer_pool_s");
  });
  // A pool that the user has set is never changed.
  if (pools != Words{"--loose_innodb_buffer_pool_size=" + chosen + "M"}) return;
  const std::int64_t fitting = datadir::pool_for(*facts.memory_bytes) / kMegabyte;
  // A new kernel leaves a little less memory, which must change nothing.
  if (*facts.pool_megabytes <= fitting + fitting / 4) return;
  const std::string pool = std::to_string(std::max(kStepMegabytes, fitting - fitting % kStepMegabytes));
  start.arguments.push_back("--loose-innodb-buffer-pool-size=" + pool + "M");
  start.notices.push_back("the buffer pool has " + pool + " MB instead of " + chosen +
                          " MB, because the memory has shrunk to " + std::to_string(*facts.memory_bytes / kMegabyte) +
                          " MB. Set innodb_buffer_pool_size to choose another size");
}

void add_member_settings(const StartFacts& facts, Start& start) {
  const std::string provider_options = facts.settings.value("wsrep-provider-options");
  add_provider_options(facts, provider_options, start);
  preload_gcache_library(facts, start);
  // MariaDB 10.5 has no wsrep_mode.
  if (facts.refuses_local_writes) {
    const std::string mode = facts.settings.value("wsrep-mode");
    start.arguments.push_back("--loose-wsrep-mode=" + mode + (mode.empty() ? "" : ",") + "DISALLOW_LOCAL_GTID");
  }
  if (facts.self_signed_file && wants_self_signed(facts.settings, facts.options)) {
    start.arguments.push_back("--ssl-cert=" + *facts.self_signed_file);
    start.arguments.push_back("--ssl-key=" + *facts.self_signed_file);
  }
  // For files/rsync-for-sst. A donor surely has the cluster's keys only if this server accepts no peer without TLS.
  if (datadir::provider_option(provider_options, "socket.ssl_ca") == facts.cluster_authority.string() &&
      datadir::provider_option(provider_options, "socket.dynamic") != "yes") {
    start.variables["GALERA_PEERS_HAVE_KEYS"] = "yes";
  }
}

}  // namespace plan::unit
