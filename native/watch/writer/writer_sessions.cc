#include "watch/writer/writer_sessions.h"

#include <thread>
#include <utility>

#include "watch/ip_address.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kLongWork{1000};
constexpr std::chrono::milliseconds kCalmTime{1500};
constexpr std::chrono::milliseconds kClosingSlice{150};
constexpr std::chrono::milliseconds kInnodbRefresh{110};  // of INNODB_TRX, if nobody has read it for so long
constexpr std::chrono::microseconds kTimeForOneStatement{300};
constexpr std::size_t kMaxAwaited = 5;

// A connection that never logs in is a check of the port.
constexpr const char* kSessionList =
    "SELECT ID, USER, HOST, QUERY_ID, COMMAND = 'Sleep' OR (USER = 'unauthenticated user' AND TIME_MS >= 1000), TIME_MS"
    " FROM information_schema.PROCESSLIST WHERE HOST LIKE '%:%' AND USER <> 'galera_probe'"
    " AND COMMAND NOT IN ('Binlog Dump', 'Killed') AND ID > ";
// In whole seconds, of the system's time zone
constexpr const char* kTransactionAges =
    "SET STATEMENT time_zone = 'SYSTEM' FOR"
    " SELECT trx_mysql_thread_id, TIMESTAMPDIFF(SECOND, trx_started, NOW()) FROM information_schema.INNODB_TRX";
// A transaction keeps a metadata lock on each table that it has used. Unlike INNODB_TRX, this list is never cached, and
// it has LOCK TABLES and GET_LOCK(), with which migrations exclude each other.
constexpr const char* kLockHolders =
    "SELECT THREAD_ID, MAX(LOCK_TYPE = 'User lock') FROM information_schema.METADATA_LOCK_INFO GROUP BY THREAD_ID";

// Pools test a connection before they lend it, but some only if it was idle for half a second, and none between that
// test and its first statement. Clients that connect for one request get time to leave by themselves.
std::chrono::milliseconds idle_limit(std::chrono::steady_clock::duration closing) {
  using namespace std::chrono_literals;
  if (closing < 300ms) return 500ms;
  return closing < 900ms ? 20ms : 0ms;
}

}  // namespace

WriterSessions::WriterSessions(RunSql run, LockPlugin& plugin, int pid, std::int64_t last_other_id)
    : run_(std::move(run)), plugin_(plugin), pid_(pid), last_other_id_(last_other_id) {}

std::optional<WriterSessions::Figures> WriterSessions::read_figures(const char* query) {
  const SqlResult result = run_(query);
  if (!result.ok()) return std::nullopt;
  Figures figures;
  for (const auto& row : result.rows) figures[integer_of(row.at(0))] = integer_of(row.at(1));
  return figures;
}

// Without the plugin, only InnoDB's transactions protect a session.
std::optional<WriterSessions::Figures> WriterSessions::read_locks() {
  if (!sees_locks_) return Figures{};
  auto locks = read_figures(kLockHolders);
  if (!locks) sees_locks_ = plugin_.load();
  return locks;
}

// A host that does not resolve counts as a proxy, which would otherwise cut its session at any moment.
std::optional<std::string> WriterSessions::proxy_address(const std::string& host) {
  if (!resolved_.contains(host)) resolved_[host] = addresses_of(host);
  for (const auto& address : resolved_[host]) {
    if (proxies_.contains(address)) return address;
  }
  return resolved_[host].empty() ? std::optional(host) : std::nullopt;
}

std::optional<WriterSessions::Entries> WriterSessions::list() {
  const SqlResult result = run_(kSessionList + std::to_string(last_other_id_));
  if (!result.ok()) return std::nullopt;
  Entries entries;
  for (const auto& row : result.rows) {
    const auto colon = row.at(2).rfind(':');
    const std::string host = row.at(2).substr(0, colon);
    if (const auto address = proxy_address(host)) {
      entries[integer_of(row.at(0))] = {printable(row.at(1) + "@" + host), *address + row.at(2).substr(colon),
                                        row.at(3), row.at(4) == "1", std::chrono::milliseconds(integer_of(row.at(5)))};
    }
  }
  return entries;
}

bool WriterSessions::is_calm() {
  closing_since_.reset();
  auto locks = read_locks();
  auto ages = read_figures(kTransactionAges);
  const auto entries = list();
  const auto now = transactions_read_ = Clock::now();
  if (!locks || !ages || !entries) {
    calm_since_ = now;
    return false;
  }
  std::erase_if(locked_since_,
                [&](const auto& one) { return !locks->contains(one.first) || locks->at(one.first) == 0; });
  for (const auto& [id, named] : *locks) {
    if (named != 0) locked_since_.try_emplace(id, now);
  }
  awaited_.clear();
  for (const auto& [id, entry] : *entries) {
    const bool lasts = entry.time >= kLongWork;
    const char* work = nullptr;
    if ((lasts && locks->contains(id)) || (locked_since_.contains(id) && now >= locked_since_[id] + kLongWork))
      work = "lock";
    if (ages->contains(id) && (lasts || ages->at(id) >= 2)) work = "transaction";
    if (lasts && !entry.sleeps) work = "statement";
    if (work != nullptr && awaited_.size() < kMaxAwaited) awaited_.push_back({id, entry.account, work});
  }
  if (!awaited_.empty()) calm_since_ = now;
  return now >= calm_since_ + kCalmTime;
}

bool WriterSessions::close_idle() {
  closing_since_ = closing_since_.value_or(Clock::now());
  std::this_thread::sleep_until(transactions_read_ + kInnodbRefresh);
  auto held = list();
  if (!held || held->empty()) return held.has_value();
  const auto idle = idle_limit(Clock::now() - *closing_since_);
  const bool all = idle.count() == 0;
  std::erase_if(*held, [&](const auto& one) { return !all && (!one.second.sleeps || one.second.time < idle); });
  if (held->empty()) return false;

  const ClientSockets sockets(pid_, proxies_);
  if (!sockets.failure().empty()) {
    unheld_.say(Level::warning, "a handover can cut a transaction that has just begun, because pidfd_getfd fails: " +
                                    sockets.failure());
  }
  for (const auto& [id, entry] : *held) sockets.hold(entry.peer);
  auto transactions = read_figures(kTransactionAges);
  transactions_read_ = Clock::now();
  if (!transactions) return false;
  close_round(sockets, *held, *transactions, idle);
  // A client that never pauses is let through statement by statement, until it is between two transactions. A dump
  // has a transaction without locks.
  std::erase_if(*transactions, [](const auto& one) { return one.second < 2; });
  while (all && sees_locks_ && !held->empty() && Clock::now() < transactions_read_ + kClosingSlice) {
    close_round(sockets, *held, *transactions, idle);
  }
  return false;
}

// The locks are valid for the sessions that have run no statement between `held` and the new list.
void WriterSessions::close_round(const ClientSockets& sockets, Entries& held, const Figures& transactions,
                                 std::chrono::milliseconds idle) {
  const auto locks = read_locks();
  const auto entries = list();
  if (!locks || !entries) return held.clear();
  Entries left;
  for (const auto& [id, entry] : *entries) {
    const auto before = held.find(id);
    if (before == held.end()) continue;
    const bool still = before->second.sleeps && entry.sleeps && before->second.query_id == entry.query_id;
    if (still && entry.time >= idle && !locks->contains(id) && !transactions.contains(id)) {
      run_("KILL CONNECTION " + std::to_string(id));  // it may have ended, and the next list shows if it has not
    } else {
      left[id] = entry;
      if (still) sockets.release(entry.peer);
    }
  }
  std::this_thread::sleep_for(kTimeForOneStatement);
  held = std::move(left);
  for (const auto& [id, entry] : held) sockets.hold(entry.peer);
}

bool WriterSessions::close_all() {
  const auto entries = list();
  if (!entries || entries->empty()) return entries.has_value();
  say(Level::warning, "cutting " + std::to_string(entries->size()) + " sessions of the writer's port");
  for (const auto& [id, entry] : *entries) run_("KILL CONNECTION " + std::to_string(id));
  return true;
}

}  // namespace plan::watch
