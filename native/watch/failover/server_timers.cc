#include "watch/failover/server_timers.h"

#include <array>
#include <map>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include "watch/meters/isolation_meter.h"
#include "watch/sql/accounts.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

using std::chrono::milliseconds;

struct Timer {
  const char* name;
  milliseconds usual;  // Galera's default
  milliseconds shortened;
};

constexpr Timer kKeepalive{"evs.keepalive_period", milliseconds(1000), milliseconds(101)};
constexpr Timer kJoinRetrans{"evs.join_retrans_period", milliseconds(1000), milliseconds(101)};
constexpr Timer kSuspect{"evs.suspect_timeout", kUsualSuspectTimeout, kShortSuspectTimeout};
constexpr Timer kInactive{"evs.inactive_timeout", milliseconds(15000), milliseconds(501)};
constexpr std::array kTimers{kSuspect, kInactive, kKeepalive, kJoinRetrans};  // in the order of their restoration
constexpr milliseconds kCheckPeriod{500};

constexpr std::chrono::seconds kSqlTimeout{2};
// A server without a quorum accepts all statements only with wsrep_on = OFF.
constexpr const char* kSessionSettings = "SET SESSION wsrep_on = OFF, wsrep_sync_wait = 0, sql_mode = '',"
                                         " max_statement_time = 0, thread_pool_priority = 'high'";
constexpr const char* kViewStatus =
    "SHOW GLOBAL STATUS WHERE Variable_name IN"
    " ('wsrep_cluster_conf_id', 'wsrep_cluster_size', 'wsrep_cluster_weight', 'wsrep_evs_state')";

Error sql_error(const SqlResult& result) { return {"failover.sql", result.message}; }

bool is_short(const Timer& timer, Timers timers) {
  const std::string_view name = timer.name;
  if (name == kSuspect.name) return timers == Timers::short_suspect;
  if (name == kInactive.name) return timers == Timers::short_inactive;
  return timers != Timers::usual;
}

Result<Session> log_in(int pid, const std::string& directory) {
  const auto socket = server_socket(pid);
  if (!socket) return Error{"failover.sql", "the server has closed its socket"};
  Session session(ServerTimers::Clock::now() + kSqlTimeout);
  auto logins = logins_with(watch_password(directory));
  SqlResult result = session.connect(*socket, logins);
  if (result.ok()) result = session.run(kSessionSettings);
  if (!result.ok()) return sql_error(result);
  return session;
}

std::optional<Episode::ServerStatus> status_in(const SqlResult& result) {
  if (!result.ok()) return std::nullopt;
  std::map<std::string, std::string> values;
  for (const auto& row : result.rows) values[row.at(0)] = row.at(1);
  const ViewMark view{integer_of(values["wsrep_cluster_conf_id"]), integer_of(values["wsrep_cluster_size"]),
                      integer_of(values["wsrep_cluster_weight"])};
  return Episode::ServerStatus{view, values["wsrep_evs_state"] != "OPERATIONAL"};
}

// The server finishes a compound statement even if its client has gone.
std::string backstop_of(const ProviderOptions& options) {
  const auto pause = [](milliseconds time) { return absl::StrCat("DO SLEEP(", time.count(), " / 1000)"); };
  const auto restore = [&](const Timer& timer) { return options.assignment(timer.name, timer.usual); };
  const std::vector statements{pause(Episode::kTimeoutsEnd), restore(kSuspect),
                               restore(kInactive),           pause(Episode::kPaceEnds - Episode::kTimeoutsEnd),
                               restore(kKeepalive),          restore(kJoinRetrans)};
  return "BEGIN NOT ATOMIC " + absl::StrJoin(statements, "; ") + "; END";
}

}  // namespace

std::optional<std::string> foreign_option(const ProviderOptions& options) {
  for (const Timer& timer : kTimers) {
    if (options.duration(timer.name) != timer.usual) return timer.name;
  }
  if (options.duration("evs.inactive_check_period") != kCheckPeriod) return "evs.inactive_check_period";
  // With it, the keepalive period also decides who counts as delayed. The plugin shows it as a switch.
  if (const auto evicts = options.value("evs.auto_evict"); evicts != "0" && evicts != "OFF") return "evs.auto_evict";
  return std::nullopt;
}

std::vector<std::string> timer_changes(const ProviderOptions& options, Timers from, Timers to) {
  std::vector<std::string> restoring, shortening;
  for (const Timer& timer : kTimers) {
    if (is_short(timer, from) == is_short(timer, to)) continue;
    if (is_short(timer, from))
      restoring.push_back(options.assignment(timer.name, timer.usual));
    else
      shortening.insert(shortening.begin(), options.assignment(timer.name, timer.shortened));
  }
  restoring.insert(restoring.end(), shortening.begin(), shortening.end());
  return restoring;
}

std::vector<std::string> timer_repairs(const ProviderOptions& options) {
  std::vector<std::string> statements;
  for (const Timer& timer : kTimers) {
    if (options.duration(timer.name) == timer.shortened)
      statements.push_back(options.assignment(timer.name, timer.usual));
  }
  return statements;
}

Result<ServerTimers> ServerTimers::open(int pid, const std::string& directory) {
  auto session = log_in(pid, directory);
  if (!session) return session.error();
  auto options = ProviderOptions::read(*session);
  if (!options) return options.error();
  return ServerTimers(*std::move(session), *std::move(options), pid, directory);
}

Status ServerTimers::repair() { return run(timer_repairs(options_)); }

Result<bool> ServerTimers::begin(const ViewMark& view) {
  const SqlResult first = control_.run(kViewStatus);
  status_ = status_in(first);
  if (!status_) return sql_error(first);
  if (status_->view != view || status_->is_gathering) return false;
  for (auto* session : {&poller_, &backstop_}) {
    auto opened = log_in(pid_, directory_);
    if (!opened) return opened.error();
    session->emplace(*std::move(opened));
  }
  answered_ = Clock::now();
  SqlResult sent = poller_->send(kViewStatus);
  if (sent.ok()) sent = backstop_->send(backstop_of(options_));
  if (!sent.ok()) return sql_error(sent);
  return true;
}

std::optional<Episode::ServerStatus> ServerTimers::status() {
  if (poller_->has_answer()) {
    poller_->set_deadline(Clock::now() + Episode::kLate);
    status_ = status_in(poller_->receive());
    answered_ = Clock::now();
    if (!poller_->send(kViewStatus).ok()) status_.reset();
  }
  return Clock::now() < answered_ + Episode::kLate ? status_ : std::nullopt;
}

Status ServerTimers::set(Timers timers) { return run(timer_changes(options_, std::exchange(timers_, timers), timers)); }

Status ServerTimers::run(const std::vector<std::string>& statements) {
  if (statements.empty()) return Done{};
  control_.set_deadline(Clock::now() + kSqlTimeout);
  const SqlResult result = control_.run(absl::StrJoin(statements, "; "));
  if (!result.ok()) return sql_error(result);
  return Done{};
}

}  // namespace plan::watch
