#include "watch/writer/writer_table.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "transport/plain_http.h"
#include "watch/sql/client_probe.h"
#include "watch/system/server_socket.h"
#include "watch/writer/binlog_filters.h"

namespace plan::watch {
namespace {

constexpr std::chrono::seconds kTimeout{2};
constexpr std::chrono::seconds kLoginPause{10};
constexpr std::chrono::seconds kMaxCreatePause{600};
constexpr std::chrono::seconds kLoadTime{5};  // that a dump gets for this table
// With short lock timeouts, at most one abandoned write waits in a server whose commits are held up.
constexpr const char* kOpen =
    "SET NAMES utf8mb4, SESSION wsrep_sync_wait = 0, wsrep_dirty_reads = 0, autocommit = 1, sql_mode = '',"
    " lock_wait_timeout = 1, innodb_lock_wait_timeout = 1, max_statement_time = 0, sql_select_limit = 1000000,"
    " thread_pool_priority = 'high';"
    " SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE;"
    " SELECT @@wsrep_node_name, @@wsrep_node_address";
// It fails while replication is switched off. A write that stayed local would get this member voted out.
constexpr const char* kReplicate = "SET SESSION wsrep_on = ON, sql_log_bin = 1, wsrep_OSU_method = 'TOI'; ";
constexpr const char* kCreate =
    "CREATE TABLE IF NOT EXISTS mysql.galera_writer (id TINYINT PRIMARY KEY, version BIGINT NOT NULL,"
    " node CHAR(36) NOT NULL, member VARCHAR(255) NOT NULL, url VARCHAR(300) NOT NULL,"
    " successor VARCHAR(255) NOT NULL, challenged BOOLEAN NOT NULL, offered BOOLEAN NOT NULL)"
    " ENGINE = InnoDB CHARACTER SET utf8mb4";
constexpr const char* kRead =
    "SELECT version, node, member, url, successor, challenged, offered FROM mysql.galera_writer WHERE id = 1";
constexpr const char* kIsNew =
    "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'mysql' AND TABLE_NAME = 'galera_writer'"
    " AND TIMESTAMPDIFF(SECOND, CREATE_TIME, NOW()) BETWEEN 0 AND 2";
constexpr std::chrono::seconds kNewTableAge{2};  // as in that query
constexpr const char* kLocalWrites =
    "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS"
    " WHERE VARIABLE_NAME IN ('wsrep_open_transactions', 'wsrep_replicated') ORDER BY VARIABLE_NAME";
// Codes in the column `offered`. lib/puppet_x/galera/drain/writer_row.rb sets them, too.
constexpr const char* kForced = "2";
constexpr const char* kPatient = "3";
constexpr const char* kToSound = "4";
constexpr unsigned kNotReady = 1047;
constexpr unsigned kNoPrivilege = 1142;
constexpr unsigned kNoSuchTable = 1146;
constexpr unsigned kFirstClientError = 2000;
constexpr std::array<unsigned, 3> kLostRace{1020, 1062, 1213};  // record has changed, duplicate key, deadlock

Error error_of(const SqlResult& result) {
  const bool away = result.error == kNotReady || result.error == SqlResult::kCannotConnect;
  return {away ? WriterTable::kNotServing : "writer.sql", result.message};
}

std::string literal(std::string_view text) {
  std::string quoted = "'";
  for (const char one : text) quoted.append(one == '\'' || one == '\\' ? 2 : 1, one);
  return quoted + "'";
}

Offer offer_in(const std::string& column) {
  if (column == kToSound) return Offer::to_sound;
  if (column == kPatient) return Offer::patient;
  return column == "1" ? Offer::prompt : Offer::none;
}

const char* column_offered(const WriterRow& row) {
  if (row.forced) return kForced;
  if (row.offered == Offer::to_sound) return kToSound;
  if (row.offered == Offer::patient) return kPatient;
  return row.offered == Offer::prompt ? "1" : "0";
}

}  // namespace

Result<WriterIdentity> WriterTable::open(const Seen& seen) {
  if (seen.answer.node) self_.node = *seen.answer.node;
  if (self_.node.empty()) return Error{"writer.sql", "the server does not show its wsrep_gcomm_uuid"};
  if (seen.pid != 0 && std::exchange(pid_, seen.pid) != seen.pid) {
    filtered_ = filters_schema(server_options(pid_), "mysql");
    no_login_before_ = {};
    last_row_ = {};
  }
  if (filtered_) return Error{"writer.sql", "binlog_do_db or binlog_ignore_db leaves out the schema mysql"};
  if (const std::string password = watch_password(directory_); std::exchange(password_, password) != password) {
    session_.reset();
    no_login_before_ = {};
  }
  if (session_) return self_;
  if (Clock::now() < no_login_before_) return Error{"writer.sql", "the server denies the watcher access"};
  // The last connection is reserved for administrators.
  if (seen.answer.connections_full) return Error{"writer.sql", "the server has no free connection"};
  const auto socket = server_socket(seen.pid);
  if (!socket) return Error{kNotServing, "the server has closed its socket"};
  Session session(Clock::now() + kTimeout);
  auto logins = logins_with(password_);
  auto result = session.connect(*socket, logins);
  if (is_denial(result.error)) no_login_before_ = Clock::now() + kLoginPause;
  if (result.ok()) result = session.run(kOpen);
  if (result.rows.empty()) return error_of(result);
  self_.member = result.rows.front().at(0);
  self_.url = transport::http_url(without_port(result.rows.front().at(1)), health_port_);
  session_.emplace(std::move(session));
  return self_;
}

SqlResult WriterTable::run(const std::string& statements) {
  if (!session_) return {SqlResult::kTimedOut, "the connection was lost"};
  session_->set_deadline(Clock::now() + kTimeout);
  SqlResult result = session_->run(statements);
  if (result.error == SqlResult::kTimedOut || result.error == kNoPrivilege || result.error >= kFirstClientError)
    session_.reset();
  return result;
}

Result<WriterRow> WriterTable::read() {
  auto row = select_row();
  if (!row) return row;
  if (was_replaced(*row)) {
    no_use_before_ = Clock::now() + kLoadTime;
  } else if (Clock::now() < no_use_before_ && !run(kIsNew).rows.empty()) {
    // The load may have created the table long after it dropped it.
    no_use_before_ = std::max(no_use_before_, Clock::now() + kLoadTime - kNewTableAge);
  }
  last_row_ = *row;
  if (Clock::now() < no_use_before_) return Error{"writer.sql", "the table has just been dropped or replaced"};
  return row;
}

// The dump of another cluster may have a higher version.
bool WriterTable::was_replaced(const WriterRow& row) {
  if (last_row_.version == 0 || row == last_row_) return false;
  return row.version <= last_row_.version || !run(kIsNew).rows.empty();
}

Result<WriterRow> WriterTable::select_row() {
  const auto result = run(kRead);
  if (!result.ok() && result.error != kNoSuchTable) return error_of(result);
  if (result.rows.empty()) return WriterRow{};
  const auto& fields = result.rows.front();
  return WriterRow{.version = integer_of(fields.at(0)),
                   .writer = {fields.at(1), fields.at(2), fields.at(3)},
                   .successor = fields.at(4),
                   .challenged = fields.at(5) != "0",
                   .offered = offer_in(fields.at(6)),
                   .forced = fields.at(6) == kForced};
}

// A list that lacks this very server is out of date.
bool WriterTable::has_left(const std::string& node) {
  if (node.empty() || node == self_.node) return false;
  const auto members = run("SELECT node_uuid FROM mysql.wsrep_cluster_members").rows;
  const auto has = [&](const std::string& uuid) {
    return std::ranges::any_of(members, [&](const auto& fields) { return fields.at(0) == uuid; });
  };
  return has(self_.node) && !has(node);
}

Status WriterTable::replace(const WriterRow& row) {
  const std::string version = std::to_string(row.version);
  const std::string values = " mysql.galera_writer SET version = " + version +
                             " + 1, node = " + literal(row.writer.node) + ", member = " + literal(row.writer.member) +
                             ", url = " + literal(row.writer.url) + ", successor = " + literal(row.successor) +
                             ", challenged = " + (row.challenged ? "1" : "0") + ", offered = " + column_offered(row);
  auto result = run(kReplicate + (row.version == 0 ? "INSERT" + values + ", id = 1"
                                                   : "UPDATE" + values + " WHERE id = 1 AND version = " + version));
  if (result.error == kNoSuchTable) result = create();
  if (result.ok() || std::ranges::find(kLostRace, result.error) != kLostRace.end()) return Done{};
  return error_of(result);
}

// Behind a long schema change, each attempt would leave a connection waiting in the server.
SqlResult WriterTable::create() {
  if (Clock::now() < no_create_before_) return created_;
  created_ = run(std::string(kReplicate) + kCreate);
  create_pause_ = created_.ok() ? std::chrono::seconds(1) : std::min(2 * create_pause_, kMaxCreatePause);
  no_create_before_ = Clock::now() + create_pause_;
  return created_;
}

bool WriterTable::has_local_writes() {
  const auto rows = run(kLocalWrites).rows;
  if (rows.size() != 2) return true;
  const std::string &open = rows.front().at(0), &replicated = rows.back().at(0);
  return std::exchange(replicated_, replicated) != replicated || open != "0";
}

}  // namespace plan::watch
