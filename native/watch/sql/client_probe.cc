#include "watch/sql/client_probe.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <utility>

#include "watch/sql/lock_survey.h"
#include "watch/sql/scheduled_events.h"
#include "watch/system/disk_space.h"
#include "watch/system/log.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

constexpr const char* kRootSession =
    "SET SESSION wsrep_sync_wait = 0, autocommit = 1, sql_mode = '', lock_wait_timeout = 1, max_statement_time = 0,"
    " sql_select_limit = 1000000, sql_big_selects = 1";
constexpr const char* kSettings =
    "SELECT @@bind_address, @@wsrep_node_address, @@port, @@skip_networking + 0, @@require_secure_transport + 0,"
    " @@init_connect";
constexpr const char* kSurveyStatus =
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('Slaves_running', 'wsrep_last_committed', 'wsrep_replicated')";
// Errors that do not depend on the account: syntax; no such table, column, routine, variable, value, character set,
// collation, engine, time zone or locale.
constexpr std::array<unsigned, 16> kMistakes{1054, 1064, 1115, 1146, 1193, 1229, 1231, 1232,
                                             1238, 1253, 1273, 1286, 1298, 1305, 1621, 1649};
constexpr std::chrono::minutes kMaxRootPause{1}, kRepairPause{10};
// By then a comparison has shown whether the member differs.
constexpr std::chrono::minutes kFailureMemory{1};
constexpr unsigned kNoSuchTable = 1146;
constexpr unsigned kTooManyConnections = 1040;

ClientCheck failure(Verdict verdict, const char* cause, const std::string& reason) {
  return {verdict, cause, printable(reason)};
}

ClientCheck login_failure(const SqlResult& result) {
  if (result.error == SqlResult::kTimedOut || result.error == kTooManyConnections) {
    return failure(Verdict::unknown, "slow", "the probe failed: " + result.message);
  }
  return failure(Verdict::unknown, "login", "the probe cannot log in: " + result.message);
}

bool is_loopback(const std::string& host) { return host.starts_with("127.") || host == "::1" || host == "localhost"; }

// Runs init_connect as plain, read-only statements of the probe's account. In a real login it might write, and a
// failure would be logged by the server and hide its cause from the client. Returns why no real login may follow.
std::optional<ClientCheck> rehearse(Session& root, const ProbeAccount& account, const std::string& init_connect) {
  if (init_connect.find_first_not_of(" \t\r\n;") == std::string::npos) return std::nullopt;
  // An account without privileges cannot tell a missing table from a forbidden one.
  auto result = root.run("PREPARE rehearsal FROM @@init_connect");
  if (result.error != kNoSuchTable) {
    result = root.change_user(ProbeAccount::kName, account.password.c_str());
    if (result.ok())
      result = root.run("SET wsrep_sync_wait = 0, lock_wait_timeout = 1; SET SESSION TRANSACTION READ ONLY");
    if (!result.ok()) return login_failure(result);
    result = root.run(init_connect);
  }
  if (std::find(kMistakes.begin(), kMistakes.end(), result.error) != kMistakes.end()) {
    return failure(Verdict::refused, "init_connect", "init_connect fails: " + result.message);
  }
  if (result.error == SqlResult::kTimedOut) return login_failure(result);
  if (result.ok() || account.skips_init_connect) return std::nullopt;
  return failure(Verdict::unknown, "privileges", "the probe may not run init_connect: " + result.message);
}

ClientCheck log_in(Session& session, const Endpoint& endpoint, const ProbeAccount& account) {
  auto result = session.connect(endpoint, ProbeAccount::kName, account.password.c_str());
  if (result.error == SqlResult::kCannotConnect) {
    return failure(Verdict::refused, "address",
                   "cannot connect to " + endpoint.host + ", port " + std::to_string(endpoint.port));
  }
  if (result.ok()) result = session.run("SET wsrep_sync_wait = 0; SELECT 1");
  return result.ok() ? ClientCheck{Verdict::served} : login_failure(result);
}

}  // namespace

std::optional<ProbeTarget> probe_target(int pid, const Answer& answer) {
  const bool synced = answer.local_state == "Synced";
  if (answer.cluster_status != "Primary" || (!synced && answer.local_state != "Donor/Desynced")) return std::nullopt;
  if (answer.rejects_queries || answer.connections_full) return std::nullopt;
  // On a full disk CREATE USER would hang with the lock that all logins need.
  return ProbeTarget{pid, synced && !first_full(answer.directories), answer.no_accounts};
}

std::string without_port(const std::string& address) {
  if (address.starts_with('[')) return address.substr(1, address.find(']') - 1);
  return std::count(address.begin(), address.end(), ':') == 1 ? address.substr(0, address.find(':')) : address;
}

std::optional<std::string> client_host(const std::string& bind_address, const std::string& node_address) {
  const std::string own = without_port(node_address);
  if (bind_address.empty()) return own;
  std::optional<std::string> other;
  std::istringstream list(bind_address);
  for (std::string one; std::getline(list >> std::ws, one, ',');) {
    if (one == own || one == "*" || one == "::" || one == "0.0.0.0") return own;
    if (!other && !is_loopback(one)) other = one;
  }
  return other;
}

Probed ClientProbe::run(const ProbeTarget& target) {
  if (std::exchange(pid_, target.pid) != target.pid) {
    if (tables_) tables_.emplace(directory_);
    own_writes_ = 0;
    last_own_write_ = 0;
    accounts_lost_ = false;
    account_meter_ = {};
    lock_meter_ = {};
    root_rejection_.reset();
  }
  Probed found = run_as_root(target);
  found.accounts_lost = accounts_lost_;
  return found;
}

Probed ClientProbe::run_as_root(const ProbeTarget& target) {
  const auto socket = server_socket(target.pid);
  if (!socket) return {failure(Verdict::unknown, "slow", "the server has closed its socket")};
  // The server logs each denied login.
  const auto now = Clock::now();
  if (root_rejection_ &&
      now < root_rejection_->last +
                std::min<Clock::duration>(root_rejection_->last - root_rejection_->first, kMaxRootPause)) {
    return {root_rejection_->result};
  }
  Session session(now + kTimeout);
  auto root = session.connect(*socket, root_logins_);
  if (is_denial(root.error)) {
    const bool nobody = target.no_accounts;
    accounts_lost_ |= nobody;
    const auto result = nobody ? failure(Verdict::refused, "no_accounts", "it has no accounts")
                               : failure(Verdict::unknown, "root", "root cannot log in: " + root.message);
    root_rejection_ = Rejection{"", result, root_rejection_ ? root_rejection_->first : now, now};
    return {root_rejection_->result};
  }
  root_rejection_.reset();
  if (root.ok()) root = session.run(kRootSession);
  if (!root.ok()) return {.client = login_failure(root), .timed_out = root.error == SqlResult::kTimedOut};
  Probed found = survey(session, target);
  // With the watcher's accounts, the server would seem to serve clients even after it has forgotten all others.
  if (accounts_lost_) {
    found.client = failure(Verdict::unknown, "no_accounts", "its accounts are lost");
    return found;
  }
  session.set_deadline(Clock::now() + kTimeout);
  if (target.may_create_account) repair_watch_account(session);
  found.client = weigh(check(session, target));
  return found;
}

Probed ClientProbe::survey(Session& root, const ProbeTarget& target) {
  Probed found{.events = read_scheduled_events(root)};
  accounts_lost_ = has_lost_accounts(root).value_or(accounts_lost_);
  const auto began = Clock::now();
  if (const auto locks = survey_locks(root, pid_)) {
    found.lock_suspects = lock_meter_.observe(*locks, began, Clock::now());
  }
  std::map<std::string, std::int64_t> status;
  for (const auto& row : root.run(kSurveyStatus).rows) status[row.at(0)] = integer_of(row.at(1));
  found.replica = status["Slaves_running"] > 0;
  if (const auto seqno = status.find("wsrep_last_committed"); seqno != status.end()) {
    if (status["wsrep_replicated"] != own_writes_) last_own_write_ = seqno->second;
    own_writes_ = status["wsrep_replicated"];
    found.accounts = account_meter_.measure(root, seqno->second);
    if (tables_) tables_->run(root, datadir_of(pid_), seqno->second);
  }
  found.last_own_write = last_own_write_;
  if (tables_) {
    found.local_tables = tables_->local_tables();
    found.definitions = tables_->definitions();
    found.samples = tables_->settle_samples(target.confirmed_samples);
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    found.failed_alter = has_failed_alter(datadir_of(pid_), now - kFailureMemory);
  }
  return found;
}

void ClientProbe::repair_watch_account(Session& root) {
  if (Clock::now() < no_repair_before_) return;
  if (const auto ready = ensure_watch_account(root, directory_); !ready) {
    say(Level::warning, "cannot set up the account galera_watch, so root polls instead: " + ready.error().message);
    no_repair_before_ = Clock::now() + kRepairPause;
  }
}

// The session begins as root's and ends as the client's, so the probe never takes two connections.
ClientCheck ClientProbe::check(Session& session, const ProbeTarget& target) {
  const auto read = session.run(kSettings);
  if (read.rows.empty()) return login_failure(read);
  const auto& row = read.rows.front();
  const std::string &bind_address = row.at(0), &node_address = row.at(1), &port = row.at(2), &init_connect = row.at(5);
  const bool skip_networking = row.at(3) == "1";

  const auto account = ensure_probe_account(session, directory_, target.may_create_account);
  if (!account)
    return failure(Verdict::unknown, "account", "cannot set up the probe's account: " + account.error().message);

  Endpoint endpoint{.host = {}, .tls = row.at(4) == "1"};
  std::from_chars(port.data(), port.data() + port.size(), endpoint.port);
  std::getline(std::ifstream(directory_ + "/client-address"), endpoint.host);
  if (endpoint.host.empty()) {
    if (skip_networking) return failure(Verdict::refused, "address", "it runs with skip_networking");
    const auto host = client_host(bind_address, node_address);
    if (!host) return failure(Verdict::refused, "address", "it listens only on bind-address " + bind_address);
    endpoint.host = *host;
  }

  // The pause is half as long as the failure has lasted: about 40 attempts in a year.
  const auto now = Clock::now();
  const auto circumstances =
      std::to_string(target.pid) + endpoint.host + row.at(4) + init_connect + account->definition;
  if (rejection_ && rejection_->circumstances != circumstances) rejection_.reset();
  if (rejection_ && now < rejection_->last + (rejection_->last - rejection_->first) / 2) return rejection_->result;

  const auto obstacle = rehearse(session, *account, init_connect);
  auto result = obstacle ? *obstacle : log_in(session, endpoint, *account);
  if (result.cause == "login" || result.cause == "slow") {
    rejection_ = Rejection{circumstances, result, rejection_ ? rejection_->first : now, now};
  } else {
    rejection_.reset();
  }
  return result;
}

ClientCheck ClientProbe::weigh(ClientCheck result) const {
  const std::string marker = directory_ + "/probe-succeeded";
  std::error_code unreadable;
  if (std::filesystem::exists(marker, unreadable)) return result;
  if (result.verdict == Verdict::served) std::ofstream(marker).close();
  if (result.verdict == Verdict::refused) result.verdict = Verdict::unknown;
  return result;
}

}  // namespace plan::watch
