#include "watch/observer.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <optional>

#include <poll.h>

#include "watch/duties/fault_history.h"
#include "watch/member/server_state.h"
#include "watch/member/status_files.h"
#include "watch/meters/gcache_meter.h"
#include "watch/meters/replication_meter.h"
#include "watch/meters/start_counter.h"
#include "watch/meters/symptom_meter.h"
#include "watch/meters/work_monitor.h"
#include "watch/recovery/component_recorder.h"
#include "watch/recovery/departures.h"
#include "watch/recovery/read_lock_meter.h"
#include "watch/recovery/gcache_syncer.h"
#include "watch/recovery/saved_view.h"
#include "watch/runs/puppet_agent.h"
#include "watch/sql/account_meter.h"
#include "watch/sql/database.h"
#include "watch/sql/prober.h"
#include "watch/symptom_probes.h"
#include "watch/system/disk_space.h"
#include "watch/system/log.h"
#include "watch/system/systemd.h"
#include "watch/system/transfer_port.h"
#include "watch/system/vital_signs.h"

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;

// systemd tells of each change. Should its word be lost, it is asked.
constexpr std::chrono::seconds kUnitAge{5};
constexpr std::chrono::milliseconds kUrgentPeriod{200};
constexpr const char* kAgentUnit = "galera-agent-run.service";

std::string boot_id() {
  std::ifstream file("/proc/sys/kernel/random/boot_id");
  std::string id;
  std::getline(file, id);
  return id;
}

bool is_released(const std::filesystem::path& file) {
  std::error_code unknown;
  return std::filesystem::exists(file, unknown) || !std::filesystem::exists(file.parent_path(), unknown);
}

bool runs(const Unit& unit) { return unit.active_state != "inactive" && unit.active_state != "failed"; }

}  // namespace

struct Observer::State {
  const std::string service;
  const Agent agent;
  const std::string released;
  ComponentRecorder recorder;
  StatusFiles status_files;
  std::unique_ptr<Prober> prober;
  WorkMonitor long_work = WorkMonitor({.service = service});
  ReplicationMeter meter = {};
  GcacheMeter gcache_meter = {};
  ReadLockMeter read_lock = {};
  GcacheSyncer gcache_syncer = {};
  const std::string boot = boot_id();
  std::unique_ptr<Systemd> systemd = {};
  std::optional<Unit> unit = {};    // nothing: to be asked for
  Clock::time_point unit_asked{};
  Unit last = {};                   // what was known of it at the last look
  Database database;
  Sql sql = Sql::none;
  bool own_run = true;              // one may be left from before
  AgentState last_agent = AgentState::idle;
  Topic login = {};
  StartCounter starts = {};
  FaultHistory history;
  SymptomMeter symptoms = {};
  ClientTraffic traffic = {};
  GaleraLinks links = GaleraLinks();
  Clock::time_point polled{};       // when the server was last asked
  bool connected = false;           // at that time
  Verdicts verdicts = {};
  Clock::time_point last_reply{};   // to a client, while the probe timed out
  std::optional<LocalTables> local_tables = {};
  std::vector<std::string> directories = {};  // of the last answer

  Status connect();
  Result<Unit> look_at_unit();
  Result<Seen> look_without_systemd(const Error& error);
  AgentState look_at_agent();
  Answer ask_server(const Unit& server);
  void record_history(const Unit& server, const Answer& answer);
  Seen seen_with(Server server, Answer answer, const std::string& invocation);
};

Observer::Observer(const Card& card, std::string released, std::string components, std::string status, const std::string& probe)
    : state_(new State{.service = card.service, .agent = card.agent, .released = std::move(released),
                       .recorder = ComponentRecorder(std::move(components)),
                       .status_files = StatusFiles(std::move(status)),
                       .prober = probe.empty() ? nullptr : std::make_unique<Prober>(probe),
                       .database = Database(probe), .history = FaultHistory(probe)}) {}
Observer::~Observer() = default;

Status Observer::State::connect() {
  if (systemd) return Done{};
  auto made = Systemd::connect();
  if (!made) return made.error();
  if (auto followed = (*made)->follow(service); !followed) return followed.error();
  systemd = std::move(*made);
  unit.reset();
  return Done{};
}

Result<Unit> Observer::State::look_at_unit() {
  if (auto ready = connect(); !ready) return ready.error();
  const auto changed = systemd->take_changes();
  if (changed && !*changed && unit && Clock::now() < unit_asked + kUnitAge) return *unit;
  auto found = changed ? systemd->look(service) : Result<Unit>(changed.error());
  if (!found) {
    systemd.reset();
    return found.error();
  }
  unit = *found;
  unit_asked = Clock::now();
  return found;
}

AgentState Observer::State::look_at_agent() {
  AgentState now = agent_state(agent);
  // Puppet takes its lock only a while after it was started.
  if (own_run && systemd) {
    const auto run = systemd->look(kAgentUnit);
    own_run = run && runs(*run);
    if (own_run) now = AgentState::running;
  }
  // What an account needs may have been mended in between.
  if (last_agent == AgentState::running && now != AgentState::running) database.retry();
  return last_agent = now;
}

Answer Observer::State::ask_server(const Unit& server) {
  const int pid = server.main_pid;
  symptoms.record_cpu(cpu_time_of(pid), Clock::now());
  Answer answer = database.ask(pid, server_state(server, true) == Server::stopping, symptoms.is_urgent(Clock::now()));
  symptoms.record_cpu(cpu_time_of(pid), Clock::now());
  polled = Clock::now();
  connected = database.descriptor() >= 0;
  if (answer.sql != Sql::silent) gcache_syncer.follow(answer.gcache_file);
  record_history(server, answer);
  database.free_reserved_connection();
  if (answer.sql == Sql::denied) {
    login.say(Level::warning, "cannot log in to the database server as root: " + database.refusal() +
                                  "; 'puppet agent -t' shows how to fix this");
  } else if (login.over()) {
    say(Level::info, "logging in to the database server as root works again");
  }
  // It may have gone before systemd told of it.
  if (answer.sql != sql) unit.reset();
  sql = answer.sql;
  return answer;
}

// The last record is amended before the next one can follow it.
void Observer::State::record_history(const Unit& server, const Answer& answer) {
  const auto ahead = read_lock.view_behind_writes(answer);
  recorder.amend([&](ComponentRecords records) {
    if (records.empty()) return records;
    if (records.back().invocation != server.invocation) {
      const auto start = start_position_of("/proc/" + std::to_string(server.main_pid));
      return start ? with_start(std::move(records), *start) : records;
    }
    if (answer.sql != Sql::ok) return records;
    if (has_lost_quorum(answer, records.back().component)) return with_lost_quorum(std::move(records), recorder.last_seqno());
    auto& unapplied = records.back().unapplied_view;
    unapplied = ahead ? updated(unapplied, *ahead, galera_peers(server.main_pid)) : std::nullopt;
    return records;
  });
  recorder.observe(answer, server.invocation, [this] { return database.read_component(); });
}

Result<Seen> Observer::look(const Verdicts& verdicts) {
  state_->verdicts = verdicts;
  auto unit = state_->look_at_unit();
  if (!unit) return state_->look_without_systemd(unit.error());
  Answer answer = state_->ask_server(*unit);
  state_->last = *unit;
  if (!state_->unit) {
    unit = state_->look_at_unit();
    if (!unit) return unit.error();
  }
  if (unit->main_pid == 0) answer = {};
  return state_->seen_with(server_state(*unit, is_released(state_->released)), std::move(answer), unit->invocation);
}

Seen Observer::State::seen_with(Server server, Answer answer, const std::string& invocation) {
  Seen seen{.server = server, .answer = std::move(answer), .agent = look_at_agent(), .boot_id = boot,
            .invocation = invocation};
  if (seen.answer.sql == Sql::ok) seen.pid = last.main_pid;
  seen.main_pid = last.main_pid;
  seen.replication = meter.measure(seen.answer, Clock::now());
  seen.gcache = gcache_meter.measure(seen.answer, Clock::now());
  seen.verdicts = verdicts;
  auto target = probe_target(last.main_pid, seen.answer);
  for (const auto& [name, holds] : verdicts) {
    constexpr std::string_view kSample = "sample ";
    if (target && holds && name.starts_with(kSample)) target->confirmed_samples.insert(name.substr(kSample.size()));
  }
  if (prober) seen.probed = prober->poll(target).value_or(Probed{});
  // The tables are still there while the probe cannot run, and planned work must not take them for gone.
  if (seen.probed.local_tables) local_tables = seen.probed.local_tables;
  seen.probed.local_tables = local_tables;
  if (seen.answer.sql == Sql::denied) {
    seen.probed.accounts_lost = has_empty_account_file(last.main_pid);
    seen.answer.no_accounts = has_started_without_accounts(last.main_pid);
  }
  // A server that has ended on a full disk no longer names its directories.
  if (!seen.answer.directories.empty()) directories = seen.answer.directories;
  const bool has_ended = seen.answer.sql == Sql::none;
  seen.full_disk = first_full(has_ended ? directories : seen.answer.directories);
  seen.low_disk = first_low(seen.answer.directories);
  seen.work = status_files.read();  // first, because a comparison removes the tables' marks before it is done
  seen.history = history.observe(server, seen.answer, Clock::now());
  seen.components = recorder.records();
  if (server == Server::starting || server == Server::down) seen.view_on_disk = view_on_disk(seen.components);
  seen.last_run = last_run(agent);
  if (auto work = long_work.poll(seen, Clock::now()); !work.empty()) seen.work["server"] = std::move(work);
  symptoms.observe(seen, {last.main_pid, connected, long_work.is_donating()},
                   symptom_probes(last.main_pid, traffic, links), polled);
  if (seen.probed.timed_out && traffic.has_replied(last.main_pid, seen.answer.port)) last_reply = Clock::now();
  seen.slow_logins = seen.probed.timed_out && Clock::now() < last_reply + SilenceMeter::kHangTime;
  if (seen.writes_stalled && seen.answer.local_state == "Donor/Desynced") seen.awaited_joiner = awaited_joiner(last.main_pid);
  seen.donates_online = long_work.is_donating_online();
  seen.failed_starts = starts.observe(server, long_work.is_transferring());
  return seen;
}

// A server that answers runs, whatever systemd could say of it.
Result<Seen> Observer::State::look_without_systemd(const Error& error) {
  Answer answer = ask_server(last);
  if (answer.sql != Sql::ok) return error;
  return seen_with(Server::running, std::move(answer), last.invocation);
}

void Observer::wait(std::chrono::milliseconds time, int wakeup) {
  std::array<pollfd, 4> all{{{wakeup, POLLIN, 0}, {-1, POLLIN, 0}, {-1, POLLIN, 0}, {-1, POLLIN, 0}}};
  if (state_->systemd) all[1].fd = state_->systemd->descriptor();
  all[2].fd = state_->database.descriptor();   // it is silent until it is asked, or ends
  if (state_->prober && state_->sql == Sql::ok) all[3].fd = state_->prober->descriptor();
  if (state_->symptoms.is_urgent(Clock::now())) time = std::min(time, kUrgentPeriod);
  ::poll(all.data(), all.size(), static_cast<int>(time.count()));
}

Status Observer::start_agent() {
  if (auto ready = state_->connect(); !ready) return ready.error();
  auto command = state_->agent.command;
  if (state_->agent.catalog.empty()) command.emplace_back("--use_cached_catalog");   // never one that is not approved
  auto started = state_->systemd->run(kAgentUnit, "Puppet agent run for the cluster", command);
  if (started || started.error().code == "unit.exists") {
    state_->own_run = true;
    return Done{};
  }
  return started;
}

}  // namespace plan::watch
