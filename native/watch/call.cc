#include "watch/call.h"

#include <algorithm>
#include <functional>

#include <boost/json/serialize.hpp>

#include "base/percent.h"
#include "protocol/exchange.h"
#include "protocol/fields.h"
#include "protocol/path.h"
#include "watch/recovery/departures.h"

namespace plan::watch {
namespace {

namespace json = boost::json;

constexpr std::size_t kMaxReason = 16 * 1024;

template <class T>
json::value or_null(const std::optional<T>& value) {
  return value ? json::value(*value) : json::value(nullptr);
}

json::value text(std::string_view value) { return json::value(json::string(value)); }

json::object write_seen(const Seen& seen) {
  const Answer& answer = seen.answer;
  json::object all{
          {"server", text(name_of(seen.server))},
          {"cluster_status", or_null(answer.cluster_status)},
          {"local_state", or_null(answer.local_state)},
          {"cluster_size", or_null(answer.cluster_size)},
          {"state_uuid", or_null(answer.state_uuid)},
          {"seqno", or_null(answer.seqno)},
          {"read_only", or_null(answer.read_only)},
          {"sql", text(name_of(answer.sql))},
          {"agent", text(name_of(seen.agent))},
          {"boot_id", seen.boot_id},
          {"invocation", seen.invocation.empty() ? json::value(nullptr) : json::value(seen.invocation)}};
  if (answer.zero_uuid) all["zero_uuid"] = true;
  if (answer.rejects_queries) all["rejects_queries"] = true;
  if (answer.connections_full) all["connections_full"] = true;
  if (seen.full_disk) all["full_disk"] = printable(*seen.full_disk);
  if (answer.weight) all["weight"] = *answer.weight;
  if (answer.sql == Sql::ok) all["client"] = text(name_of(seen.probed.client.verdict));
  if (!seen.probed.client.cause.empty()) {
    all["client_cause"] = seen.probed.client.cause;
    all["client_reason"] = seen.probed.client.reason;
  }
  if (seen.probed.accounts_lost) all["accounts_lost"] = true;
  if (seen.probed.replica) all["replica"] = true;
  if (seen.writes_stalled) all["writes_stalled"] = true;
  if (!seen.health_port.empty()) all["health_port"] = seen.health_port;
  if (!seen.writer.role.empty()) {
    all["writer"] = seen.writer.role;
    all["writer_checked"] = seen.writer.checked;
    if (seen.writer.unreachable) all["writer_unreachable"] = true;
    if (!seen.writer.error.empty()) all["writer_error"] = seen.writer.error;
  }
  if (!seen.agent_runs) all["agent_runs"] = false;
  if (seen.last_run.noop) all["noop"] = true;
  if (seen.last_run.failed_resource) all["failed_resource"] = printable(*seen.last_run.failed_resource);
  return all;
}

json::object write_clients(const WriterReport& writer) {
  json::object proxies;
  for (const auto& [name, proxy] : writer.proxies) {
    proxies[name] = {{"state", proxy.state}, {"reaches", proxy.reaches}, {"full", proxy.full}};
  }
  json::array awaited;
  for (const auto& one : writer.awaited) awaited.push_back({{"id", one.id}, {"account", one.account}, {"work", one.work}});
  json::object all;
  if (!proxies.empty()) all["proxies"] = std::move(proxies);
  if (!awaited.empty()) all["awaited_sessions"] = std::move(awaited);
  return all;
}

// An idle session is the likeliest to have forgotten its lock, so those come first.
json::array write_suspects(LockSuspects suspects) {
  constexpr std::size_t kMaxSuspects = 8;
  std::ranges::stable_sort(suspects, std::greater(), &LockSuspect::fell_idle);
  suspects.resize(std::min(suspects.size(), kMaxSuspects));
  json::array all;
  for (const LockSuspect& one : suspects) all.push_back({{"id", one.id}, {"account", one.account}});
  return all;
}

void add_duties(json::object& all, const DutyReport& report) {
  auto& duties = all["duties"].emplace_object();
  for (const auto& [duty, limit] : report.limits) duties[duty] = {{"level", limit.level}, {"code", limit.code}};
  all["codes"] = json::array(report.codes.begin(), report.codes.end());
}

json::object write_names(const TableNames& tables) {
  return {{"names", json::array(tables.names.begin(), tables.names.end())}, {"count", tables.count}};
}

// The arrays and objects of a report. `seen` has its plain values.
json::object write_details(const Seen& seen) {
  json::object settings;
  for (const auto& [name, value] : seen.answer.settings) settings[name] = value;
  json::object all = write_clients(seen.writer);
  all["components"] = to_json(seen.components);
  if (const auto seqnos = departures_in(seen.components); !seqnos.empty()) {
    all["departures"] = json::array(seqnos.begin(), seqnos.end());
  }
  if (seen.view_on_disk == ViewOnDisk::restorable) all["saved_view"] = "restorable";
  if (seen.view_on_disk == ViewOnDisk::unapplied) all["saved_view"] = "unapplied";
  all["settings"] = std::move(settings);
  add_duties(all, seen.duties);
  if (!seen.lock_suspects.empty()) all["lock_suspects"] = write_suspects(seen.lock_suspects);
  if (seen.awaited_joiner) all["awaited_joiner"] = printable(*seen.awaited_joiner);
  if (seen.writes_stalled && seen.answer.cluster_weight) all["cluster_weight"] = *seen.answer.cluster_weight;
  if (seen.low_disk) all["low_disk"] = printable(*seen.low_disk);
  if (seen.history.crashes > 0) all["crashes"] = seen.history.crashes;
  if (seen.history.replication_was_off) all["replication_was_off"] = true;
  if (seen.history.has_unverified_tables) all["unverified_tables"] = true;
  if (seen.history.has_changed_tables) all["changed_tables"] = true;
  const SampleReport& samples = seen.probed.samples;
  all["samples"] = {{"recent", json::array(samples.recent.begin(), samples.recent.end())},
                    {"unconfirmed", json::array(samples.unconfirmed.begin(), samples.unconfirmed.end())}};
  if (const auto& local = seen.probed.local_tables) {
    all["local_tables"] = {{"used", write_names(local->used)}, {"unused", write_names(local->unused)}, {"remote", local->has_remote}};
  }
  if (seen.failed_starts.all > 0) {
    all["failed_starts"] = seen.failed_starts.all;
    all["failed_transfers"] = seen.failed_starts.in_transfer;
  }
  if (seen.probed.events) {
    auto& events = all["events"].emplace_object();
    for (const auto& [name, state] : *seen.probed.events) events[name] = state;
  }
  return all;
}

// Apart from `seen`, because a change of these is no change of the member's state.
json::object write_gauges(const Seen& seen) {
  if (!seen.replication) return {};
  const Replication& measured = *seen.replication;
  json::object all{{"recv_queue", measured.recv_queue},
                   {"send_queue", measured.send_queue},
                   {"lag_seconds", measured.lag_seconds},
                   {"desynced_seconds", measured.desynced_seconds},
                   {"paused_percent", measured.paused_percent},
                   {"pauses_others", measured.pauses_others}};
  if (measured.applied_rows > 0) all["applied_rows"] = measured.applied_rows;
  if (seen.probed.last_own_write > 0) all["last_own_write"] = seen.probed.last_own_write;
  if (const auto& tables = seen.probed.definitions) {
    all.insert({{"schema_sum", tables->sum}, {"definitions_from", tables->from}, {"definitions_to", tables->to},
                {"truncated_after", tables->truncated_after}, {"truncated_by", tables->truncated_by}});
  }
  if (seen.probed.accounts) {
    all["sums_from"] = seen.probed.accounts->from;
    all["sums_to"] = seen.probed.accounts->to;
    for (const auto& [table, sum] : seen.probed.accounts->tables) all["sum_of_" + table] = sum;
  }
  if (seen.gcache) {
    all["gcache_bytes"] = seen.answer.counters.gcache_bytes.value_or(0);
    all["gcache_first_seqno"] = seen.gcache->first_seqno;
    all["gcache_write_sets"] = seen.gcache->write_sets;
    all["write_sets_per_minute"] = seen.gcache->write_sets_per_minute;
  }
  return all;
}

}  // namespace

std::string watch_path(const values::ProcessIdentity& process) {
  return std::string(protocol::kProcessesPrefix) + percent_encode(process.certname) + "/" +
         percent_encode(process.resource) + "/watch";
}

std::string write_call(const std::string& cluster, const std::string& known, std::chrono::milliseconds wait,
                       const Seen& seen) {
  return json::serialize(json::object{{"protocol", protocol::kProtocolVersion},
                                      {"cluster", cluster},
                                      {"known", known},
                                      {"wait_ms", wait.count()},
                                      {"seen", write_seen(seen)},
                                      {"details", write_details(seen)},
                                      {"gauges", write_gauges(seen)},
                                      {"work", seen.work}});
}

std::string write_local_status(const std::string& cluster, const std::string& health, const Seen& seen) {
  json::object all = write_clients(seen.writer);
  all.insert({{"cluster", cluster}, {"health", health}, {"seen", write_seen(seen)}});
  add_duties(all, seen.duties);
  return json::serialize(all);
}

Result<Reply> read_reply(std::string_view body) {
  const auto parsed = protocol::read_body(body);
  if (!parsed) return parsed.error();
  protocol::Fields fields(*parsed, "");
  Reply reply{.known = fields.optional_text("known"), .health = fields.optional_text("health")};
  const auto* run = fields.find("run");
  if (run != nullptr && !run->is_null()) {
    protocol::Fields why(*run, "run");
    reply.run = why.optional_text("reason", kMaxReason);
    if (why.error()) fields.fail(*why.error());
  }
  if (const auto* verdicts = fields.object("verdicts", false)) {
    for (const auto& [code, applies] : *verdicts) reply.verdicts[std::string(code)] = applies == true;
  }
  if (fields.error()) return *fields.error();
  return reply;
}

}  // namespace plan::watch
