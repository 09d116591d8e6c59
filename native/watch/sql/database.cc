#include "watch/sql/database.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <utility>

#include <mysql.h>

#include "datadir/gcache_file.h"
#include "watch/meters/gcache_meter.h"
#include "watch/meters/isolation_meter.h"
#include "watch/sql/accounts.h"
#include "watch/sql/provider_options.h"
#include "watch/sql/session.h"
#include "watch/sql/talk.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kPatience{2};       // with a server that does not answer
constexpr std::chrono::milliseconds kNextTry{250};
constexpr std::chrono::seconds kProven{10};        // a connection that has worked for so long gets as much time
constexpr std::chrono::minutes kDeniedPause{5};
constexpr std::chrono::seconds kComponentPatience{1};
constexpr std::chrono::seconds kComponentPause{10};   // after a read that hung
// The server reads the provider's variables before its own, so wsrep_last_committed is never newer than the view.
constexpr const char* kStatus =
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_cluster_status', 'wsrep_local_state_comment', 'wsrep_cluster_size',"
    " 'wsrep_cluster_state_uuid', 'wsrep_last_committed', 'wsrep_cluster_conf_id', 'wsrep_local_index', 'wsrep_ready',"
    " 'wsrep_local_recv_queue', 'wsrep_local_send_queue', 'wsrep_flow_control_paused_ns', 'wsrep_flow_control_sent',"
    " 'wsrep_flow_control_requested', 'Threads_connected', 'wsrep_replicated_bytes', 'wsrep_received_bytes',"
    " 'wsrep_local_cached_downto', 'Threads_running', 'Innodb_buffer_pool_bytes_dirty', 'wsrep_gcomm_uuid', 'Acl_users',"
    " 'wsrep_cluster_weight', 'wsrep_received', 'wsrep_incoming_addresses')";
// Sessions that wait for a lock or for their commit. One that waits for a row looks like one that works. A read that
// waits for wsrep_sync_wait is "starting", too, but shows nothing about writes.
constexpr const char* kWaiting =
    "SELECT 'waiting_sessions', COUNT(*) FROM information_schema.PROCESSLIST"
    " WHERE COMMAND IN ('Query', 'Execute', 'Bulk_execute') AND ID <> CONNECTION_ID() AND TIME_MS >= 100"
    " AND NOT (STATE = 'starting' AND IFNULL(INFO, '') RLIKE '^([[:space:](]|/[*][^*]*[*]/)*+(SELECT|WITH|BEGIN|START)')"
    " AND (STATE RLIKE '^waiting .*(lock|flush|certif|TOI|isolation)|^commit$|^query end|^starting|total order|replicating'"
    " OR STATE IN ('Update', 'Updating', 'Statistics') AND 0 < (SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS"
    " WHERE VARIABLE_NAME = 'Innodb_row_lock_current_waits'))";
constexpr const char* kApplying =
    "SELECT 'applied_rows', MAX(trx_rows_modified) FROM information_schema.INNODB_TRX"
    " WHERE trx_mysql_thread_id IN (SELECT ID FROM information_schema.PROCESSLIST WHERE USER = 'system user')";
// Unlike SELECT @@name, SHOW does not fail on a variable that this release lacks.
constexpr const char* kVariables =
    "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('read_only', 'max_connections', 'datadir', 'log_bin_basename',"
    " 'innodb_log_group_home_dir', 'innodb_doublewrite', 'innodb_flush_log_at_trx_commit', 'innodb_flush_method',"
    " 'log_bin', 'sync_binlog', 'sync_frm', 'wsrep_desync', 'wsrep_on', 'wsrep_reject_queries', 'wsrep_provider_options',"
    " 'tx_read_only', 'transaction_read_only', 'max_connect_errors', 'host_cache_size', 'skip_name_resolve', 'wsrep_node_name',"
    " 'port')";
// Those of them that the orchestrator gets
constexpr std::array kSettings{"innodb_doublewrite", "innodb_flush_log_at_trx_commit", "innodb_flush_method", "log_bin",
                               "sync_binlog", "sync_frm", "wsrep_desync", "wsrep_on", "wsrep_reject_queries",
                               "max_connect_errors", "host_cache_size", "skip_name_resolve"};
constexpr const char* kComponent =
    "SET STATEMENT lock_wait_timeout = 0, max_statement_time = 0.5 FOR"
    " SELECT c.cluster_uuid, c.view_id, c.view_seqno, m.node_name"
    " FROM mysql.wsrep_cluster c JOIN mysql.wsrep_cluster_members m USING (cluster_uuid)";
// Of a member that waits for others, answers would wait, too. Whatever the site's defaults are, each statement reads
// one fresh snapshot and leaves no transaction open. In a thread pool, it goes before those of clients.
constexpr std::array kSession{"SET SESSION thread_pool_priority = 'high'", "SET SESSION wsrep_sync_wait = 0, autocommit = 1",
                              "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"};
constexpr unsigned kTooManyConnections = 1040;
constexpr std::string_view kNoUuid = "00000000-0000-0000-0000-000000000000";

struct Close {
  void operator()(MYSQL* connection) const { mysql_close(connection); }
};
struct FreeResult {
  void operator()(MYSQL_RES* result) const { mysql_free_result(result); }
};
using Connection = std::unique_ptr<MYSQL, Close>;
using Rows = std::map<std::string, std::string>;

Answer without_login(unsigned code) { return {.sql = Sql::silent, .connections_full = code == kTooManyConnections}; }

std::optional<std::string> text(const Rows& rows, const std::string& name) {
  const auto found = rows.find(name);
  return found == rows.end() || found->second.empty() ? std::nullopt : std::optional(found->second);
}

// The server shows "unknown" as a number below zero, or as the largest one.
std::optional<std::int64_t> number(const Rows& rows, const std::string& name) {
  const auto found = text(rows, name);
  if (!found) return std::nullopt;
  std::int64_t value = -1;
  const auto* end = found->data() + found->size();
  const auto [rest, error] = std::from_chars(found->data(), end, value);
  return error == std::errc() && rest == end && value >= 0 ? std::optional(value) : std::nullopt;
}

// Rows of name and value
void add(MYSQL_RES* result, Rows& rows) {
  while (MYSQL_ROW row = mysql_fetch_row(result)) {
    if (row[0] != nullptr && row[1] != nullptr) rows[row[0]] = row[1];
  }
}

Counters read_counters(const Rows& rows) {
  return {.recv_queue = number(rows, "wsrep_local_recv_queue").value_or(0),
          .send_queue = number(rows, "wsrep_local_send_queue").value_or(0),
          .flow_control_paused_ns = number(rows, "wsrep_flow_control_paused_ns").value_or(0),
          .flow_control_sent = number(rows, "wsrep_flow_control_sent").value_or(0),
          .flow_control_requested = text(rows, "wsrep_flow_control_requested") == "true",
          .write_set_bytes = number(rows, "wsrep_replicated_bytes").value_or(0) + number(rows, "wsrep_received_bytes").value_or(0),
          .gcache_bytes = gcache_size(text(rows, "wsrep_provider_options").value_or("")),
          .cached_downto = number(rows, "wsrep_local_cached_downto"),
          .waiting_sessions = number(rows, "waiting_sessions").value_or(0),
          .dirty_bytes = number(rows, "Innodb_buffer_pool_bytes_dirty").value_or(0),
          .applied_rows = number(rows, "applied_rows").value_or(0),
          .received = number(rows, "wsrep_received").value_or(0)};
}

std::optional<std::int64_t> read_weight(const Rows& rows) {
  const auto weight = provider_option(text(rows, "wsrep_provider_options").value_or(""), "pc.weight");
  return number({{"weight", weight.value_or("")}}, "weight");
}

// An arbitrator has an empty address.
std::int64_t count_servers(const Rows& rows) {
  std::istringstream addresses(text(rows, "wsrep_incoming_addresses").value_or(""));
  std::int64_t count = 0;
  for (std::string address; std::getline(addresses, address, ',');) count += address.empty() ? 0 : 1;
  return count;
}

std::vector<std::string> read_directories(const Rows& rows) {
  std::vector<std::string> all;
  if (const auto data = text(rows, "datadir")) all.push_back(*data);
  if (const auto log = text(rows, "log_bin_basename")) all.push_back(std::filesystem::path(*log).parent_path());
  if (const auto redo = text(rows, "innodb_log_group_home_dir"); redo && redo->starts_with('/')) all.push_back(*redo);
  return all;
}

std::string read_gcache_file(const Rows& rows) {
  const std::string options = text(rows, "wsrep_provider_options").value_or("");
  if (!provider_option(options, "gcache.name")) return {};
  return datadir::gcache_file(text(rows, "datadir").value_or(""), {"--wsrep_provider_options=" + options});
}

// How many more clients the server takes; -1 while the one extra connection for administrators is in use, too.
std::int64_t free_connections(const Rows& rows) {
  const auto limit = number(rows, "max_connections");
  return limit ? *limit - number(rows, "Threads_connected").value_or(0) : 1;
}

std::optional<Component> component_in(MYSQL_RES* result) {
  std::optional<Component> found;
  while (MYSQL_ROW row = mysql_fetch_row(result)) {
    if (std::find(row, row + 4, nullptr) != row + 4) return std::nullopt;
    const Rows numbers{{"view", row[1]}, {"from", row[2]}};
    const auto view = number(numbers, "view");
    const auto from = number(numbers, "from");
    if (!view || !from) return std::nullopt;
    if (!found) found = Component{printable(row[0]), *view, *from};
    found->members.push_back(printable(row[3]));
  }
  if (found) std::sort(found->members.begin(), found->members.end());
  return found;
}

Answer read(const Rows& rows) {
  Answer answer{.sql = Sql::ok,
                .cluster_status = text(rows, "wsrep_cluster_status"),
                .local_state = text(rows, "wsrep_local_state_comment"),
                .cluster_size = number(rows, "wsrep_cluster_size"),
                .state_uuid = text(rows, "wsrep_cluster_state_uuid"),
                .seqno = number(rows, "wsrep_last_committed")};
  answer.zero_uuid = answer.state_uuid == kNoUuid && answer.cluster_status == "Primary";
  if (answer.state_uuid == kNoUuid) answer.state_uuid.reset();
  // MariaDB 12 has more kinds of read-only than one.
  if (const auto value = text(rows, "read_only")) answer.read_only = *value != "OFF" && *value != "0";
  if (text(rows, "tx_read_only") == "ON" || text(rows, "transaction_read_only") == "ON") answer.read_only = true;
  answer.node = text(rows, "wsrep_gcomm_uuid");
  answer.node_name = text(rows, "wsrep_node_name").value_or("");
  answer.port = static_cast<int>(number(rows, "port").value_or(0));
  answer.no_accounts = number(rows, "Acl_users") == 0;
  answer.weight = read_weight(rows);
  answer.cluster_weight = number(rows, "wsrep_cluster_weight");
  answer.servers = count_servers(rows);
  answer.suspect_timeout = suspect_timeout(text(rows, "wsrep_provider_options").value_or(""));
  // During an incremental transfer the server replays views of which it was no member.
  if (number(rows, "wsrep_local_index")) answer.view = number(rows, "wsrep_cluster_conf_id");
  answer.rejects_queries =
      text(rows, "wsrep_ready") == "OFF" || text(rows, "wsrep_reject_queries").value_or("NONE") != "NONE";
  answer.connections_full = free_connections(rows) <= 0;
  answer.counters = read_counters(rows);
  for (const char* name : kSettings) {
    if (const auto value = text(rows, name)) answer.settings[name] = printable(*value);
  }
  answer.directories = read_directories(rows);
  answer.gcache_file = read_gcache_file(rows);
  return answer;
}

}  // namespace

struct Database::State {
  Connection connection;
  int pid = 0;                       // of the server that is connected, or that let nobody in
  std::string refusal;
  Clock::time_point refused{};
  std::optional<Talk<Answer>> talk;  // that is not over: the server has yet to answer
  Clock::time_point begun{};         // that talk
  Clock::time_point logged_in{};
  Clock::duration limit = kPatience; // after which the talk is given up
  bool on_reserve = false;           // the connection may be the one that is reserved for administrators
  bool stopping = false;
  Clock::duration patience = kPatience;
  Clock::time_point no_component_before{};
  std::string directory, password;   // of the watcher's account
  std::optional<std::int64_t> seqno; // of the last answer

  void hang_up();
  Talk<Answer> begin_talk();
  Talk<std::optional<Component>> ask_for_component();
  Answer go_on(Clock::duration first_wait);
  Operation<MYSQL*> log_in(const std::string& socket, const Login& account);
  Operation<int> ask(const char* query);
  Operation<MYSQL_RES*> take_rows();
};

Database::Database(std::string directory) : state_(std::make_unique<State>()) { state_->directory = std::move(directory); }
Database::~Database() = default;

Operation<MYSQL*> Database::State::log_in(const std::string& socket, const Login& account) {
  connection.reset(mysql_init(nullptr));
  const unsigned protocol = MYSQL_PROTOCOL_SOCKET;
  prepare_connection(connection.get());
  mysql_optionsv(connection.get(), MYSQL_OPT_PROTOCOL, &protocol);
  if (account.user == nullptr) mysql_optionsv(connection.get(), MYSQL_READ_DEFAULT_GROUP, "mysql");
  return {.begin = [this, account, socket](MYSQL** done) {
            return mysql_real_connect_start(done, connection.get(), "localhost", account.user, account.secret(), nullptr, 0,
                                            socket.c_str(), 0);
          },
          .go_on = [this](MYSQL** done, int ready) { return mysql_real_connect_cont(done, connection.get(), ready); }};
}

Operation<int> Database::State::ask(const char* query) {
  return {.begin = [this, query](int* failed) { return mysql_real_query_start(failed, connection.get(), query, std::strlen(query)); },
          .go_on = [this](int* failed, int ready) { return mysql_real_query_cont(failed, connection.get(), ready); }};
}

Operation<MYSQL_RES*> Database::State::take_rows() {
  return {.begin = [this](MYSQL_RES** rows) { return mysql_store_result_start(rows, connection.get()); },
          .go_on = [this](MYSQL_RES** rows, int ready) { return mysql_store_result_cont(rows, connection.get(), ready); }};
}

Talk<Answer> Database::State::begin_talk() {
  if (!connection) {
    const auto socket = server_socket(pid);
    if (!socket) co_return Answer{.sql = Sql::none};
    const std::vector<Login> accounts = logins_with(password);
    for (const Login& account : accounts) {
      Operation<MYSQL*> login = log_in(*socket, account);
      if (co_await login != nullptr) break;
      const unsigned code = mysql_errno(connection.get());
      refusal = is_denial(code) ? mysql_error(connection.get()) : "";
      connection.reset();
      if (!is_denial(code)) co_return without_login(code);
    }
    if (!connection) {
      refused = Clock::now();
      co_return Answer{.sql = Sql::denied};
    }
    refusal.clear();
    logged_in = Clock::now();
    for (const char* statement : kSession) {
      Operation<int> session = ask(statement);
      co_await session;              // a server without Galera does not know all of them
    }
  }
  Rows rows;
  for (const char* query : {kStatus, kVariables, kWaiting, kApplying}) {
    // The list of sessions is costly on a busy server, and matters only while nothing commits.
    const bool lists_sessions = query == kWaiting || query == kApplying;
    if (lists_sessions && (stopping || number(rows, "wsrep_last_committed") != seqno)) break;
    if (query == kWaiting && number(rows, "Threads_running").value_or(0) < 2) continue;
    if (query == kApplying && number(rows, "wsrep_local_recv_queue").value_or(0) == 0) continue;
    Operation<int> question = ask(query);
    const bool failed = co_await question != 0;
    Operation<MYSQL_RES*> reply = take_rows();
    const std::unique_ptr<MYSQL_RES, FreeResult> result(failed ? nullptr : co_await reply);
    if (!result && lists_sessions) break;   // a server that rejects queries
    if (!result || mysql_num_fields(result.get()) < 2) {
      connection.reset();
      co_return Answer{.sql = Sql::silent};
    }
    add(result.get(), rows);
  }
  on_reserve = free_connections(rows) < 0;
  Answer answer = read(rows);
  seqno = answer.seqno;
  co_return answer;
}

Talk<std::optional<Component>> Database::State::ask_for_component() {
  Operation<int> question = ask(kComponent);
  if (co_await question != 0) co_return std::nullopt;
  Operation<MYSQL_RES*> reply = take_rows();
  const std::unique_ptr<MYSQL_RES, FreeResult> result(co_await reply);
  if (!result || mysql_num_fields(result.get()) != 4) co_return std::nullopt;
  co_return component_in(result.get());
}

void Database::State::hang_up() {
  talk.reset();
  connection.reset();
}

Answer Database::State::go_on(Clock::duration first_wait) {
  const auto now = Clock::now();
  auto until = now + first_wait;
  if (!talk) {
    begun = now;
    talk.emplace(begin_talk());
  }
  while (const int awaited = talk->awaited()) {
    const int ready = wait_for(static_cast<int>(mysql_get_socket(connection.get())), awaited, until);
    if (ready == 0) return {.sql = Sql::silent};
    talk->go_on(ready);
    until = Clock::now() + patience;      // it works on it
  }
  Answer answer = talk->answer();
  talk.reset();
  limit = connection && now >= logged_in + kProven ? kProven : kPatience;
  return answer;
}

Answer Database::ask(int pid, bool stopping, bool hurries) {
  state_->stopping = stopping;
  state_->patience = hurries ? kNextTry : kPatience;
  const std::string password = watch_password(state_->directory);
  if (std::exchange(state_->password, password) != password || pid != state_->pid) {
    state_->hang_up();
    state_->limit = kPatience;
    retry();
    state_->pid = pid;
  }
  const auto now = Clock::now();
  if (pid == 0) return {};
  if (!state_->refusal.empty() && now < state_->refused + kDeniedPause) return {.sql = Sql::denied};
  const bool hung = state_->talk.has_value();
  const bool connected = state_->connection != nullptr;
  Answer answer = state_->go_on(hung ? Clock::duration() : state_->patience);
  // Somebody may have ended the kept connection; that says nothing of the server.
  if (answer.sql == Sql::silent && connected && !state_->connection) answer = state_->go_on(state_->patience);
  // One connection may stall while the server answers on all others: after an encrypted state transfer, MariaDB 11.8 sometimes
  // writes a stray TLS record to one of its first clients, or loses a packet of it.
  // Each try gets twice the time, so that a slow server can answer, and connections do not pile up at one that hangs.
  if (state_->talk && Clock::now() >= state_->begun + state_->limit) {
    state_->hang_up();
    state_->limit *= 2;
    answer = state_->go_on(kNextTry);
  }
  return answer;
}

std::optional<Component> Database::read_component() {
  const auto now = Clock::now();
  if (!state_->connection || state_->talk || now < state_->no_component_before) return std::nullopt;
  auto talk = state_->ask_for_component();
  while (const int awaited = talk.awaited()) {
    const int ready = wait_for(descriptor(), awaited, now + kComponentPatience);
    if (ready == 0) {
      state_->hang_up();
      state_->no_component_before = Clock::now() + kComponentPause;
      return std::nullopt;
    }
    talk.go_on(ready);
  }
  return talk.answer();
}

void Database::free_reserved_connection() {
  if (!state_->talk && std::exchange(state_->on_reserve, false)) state_->hang_up();
}

void Database::retry() { state_->refusal.clear(); }
const std::string& Database::refusal() const { return state_->refusal; }
int Database::descriptor() const {
  return state_->connection ? static_cast<int>(mysql_get_socket(state_->connection.get())) : -1;
}

}  // namespace plan::watch
