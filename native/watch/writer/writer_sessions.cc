#include "watch/writer/writer_sessions.h"

#include <algorithm>
#include <thread>
#include <utility>

#include "watch/system/ip_address.h"

namespace plan::watch {
namespace {

constexpr std::chrono::seconds kLongWork{1};
constexpr std::chrono::milliseconds kSlowStatement{250};
constexpr std::chrono::milliseconds kCalmTime{1500};
// After an abandoned attempt, the next few aim at the pause between two steps of a job. Then the handover waits for
// the end of that job, since each attempt delays new connections.
constexpr int kAimedAttempts = 3;
constexpr std::chrono::milliseconds kEndOfJob{10'000};
// Long work of this many sessions is an application's usual load, which may never pause. The first attempts then wait
// only for work that they could not outlast.
constexpr int kSessionsOfUsualLoad = 3;
constexpr std::chrono::seconds kVeryLongWork{2};
constexpr std::chrono::milliseconds kUntilBusyOnes{300};
constexpr std::chrono::milliseconds kClosingSlice{150};
constexpr std::chrono::milliseconds kInnodbRefresh{110};  // of INNODB_TRX, if nobody has read it for so long
constexpr std::chrono::microseconds kTimeForOneStatement{300};
constexpr std::size_t kMaxAwaited = 5;
constexpr std::size_t kMaxHostLength = 63;  // PROCESSLIST cuts "NAME:PORT" here

// A connection that never logs in is a check of the port.
constexpr const char* kSessionList =
    "SELECT ID, USER, HOST, QUERY_ID, COMMAND = 'Sleep' OR (USER = 'unauthenticated user' AND TIME_MS >= 1000), TIME_MS"
    " FROM information_schema.PROCESSLIST WHERE HOST NOT IN ('', 'localhost') AND USER <> 'galera_probe'"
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
  if (closing < kUntilBusyOnes) return 500ms;
  return closing < 900ms ? 20ms : 0ms;
}

}  // namespace

WriterSessions::WriterSessions(RunSql run, LockPlugin& plugin, int pid, int port, std::int64_t last_other_id)
    : run_(std::move(run)), plugin_(plugin), pid_(pid), port_(port), last_other_id_(last_other_id) {}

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
std::set<std::string> WriterSessions::peers_with_name(const std::string& name, const std::string& port) {
  if (!resolved_.contains(name)) resolved_[name] = addresses_of(name);
  std::set<std::string> peers;
  for (const auto& address : proxies_) {
    if (resolved_[name].empty() || resolved_[name].contains(address)) peers.insert(address + port);
  }
  return peers;
}

std::set<std::string> WriterSessions::peers_with_cut_name(const std::string& name) {
  std::set<std::string> peers;
  for (const auto& address : proxies_) {
    if (!proxy_names_.contains(address)) proxy_names_[address] = host_name_of(address);
    if (proxy_names_[address].empty() || proxy_names_[address].starts_with(name)) peers.insert(address + ":");
  }
  return peers;
}

std::set<std::string> WriterSessions::peers_of(const Entries& entries) {
  std::set<std::string> peers;
  for (const auto& [id, entry] : entries) peers.insert(entry.peers.begin(), entry.peers.end());
  return peers;
}

std::optional<WriterSessions::Entries> WriterSessions::list() {
  const SqlResult result = run_(kSessionList + std::to_string(last_other_id_));
  if (!result.ok()) return std::nullopt;
  Entries entries;
  for (const auto& row : result.rows) {
    const std::string& host = row.at(2);
    const bool is_cut = host.size() >= kMaxHostLength;
    const auto colon = host.rfind(':');
    if (!is_cut && colon == std::string::npos) continue;  // a thread of the server, such as an event's
    const std::string name = host.substr(0, colon);
    auto peers = is_cut ? peers_with_cut_name(name) : peers_with_name(name, host.substr(colon));
    if (peers.empty()) continue;
    entries[integer_of(row.at(0))] = {printable(row.at(1) + "@" + name), row.at(3), std::move(peers), row.at(4) == "1",
                                      std::chrono::milliseconds(integer_of(row.at(5)))};
  }
  return entries;
}

// The kind of work that the session has been doing for `limit`, or null
const char* WriterSessions::work_beyond(std::chrono::seconds limit, std::int64_t id, const Entry& entry,
                                        const Figures& locks, const Figures& ages) const {
  const bool lasts = entry.time >= limit;
  if (lasts && !entry.sleeps) return "statement";
  if (ages.contains(id) && (lasts || ages.at(id) > limit.count())) return "transaction";
  const bool has_named_lock = locked_since_.contains(id) && transactions_read_ >= locked_since_.at(id) + limit;
  return (lasts && locks.contains(id)) || has_named_lock ? "lock" : nullptr;
}

bool WriterSessions::is_calm() {
  if (std::exchange(closing_since_, std::nullopt)) {
    ++abandoned_attempts_;
    usual_since_ = Clock::now();
  }
  auto locks = read_locks();
  auto ages = read_figures(kTransactionAges);
  const auto entries = list();
  const auto now = transactions_read_ = Clock::now();
  if (!locks || !ages || !entries) {
    calm_since_ = usual_since_ = now;
    return false;
  }
  std::erase_if(locked_since_,
                [&](const auto& one) { return !locks->contains(one.first) || locks->at(one.first) == 0; });
  for (const auto& [id, named] : *locks) {
    if (named != 0) locked_since_.try_emplace(id, now);
  }
  std::erase_if(slow_, [&](auto id) { return !entries->contains(id); });
  std::vector<AwaitedSession> awaited;
  std::set<std::int64_t> beginning;
  for (const auto& [id, entry] : *entries) {
    const char* work = work_beyond(kLongWork, id, entry, *locks, *ages);
    if (work != nullptr && slow_.insert(id).second) ++slow_sessions_seen_;
    if (work_beyond(kVeryLongWork, id, entry, *locks, *ages) != nullptr) usual_since_ = now;
    if (work != nullptr && awaited.size() < kMaxAwaited) awaited.push_back({id, entry.account, work});
    if ((!entry.sleeps && entry.time >= kSlowStatement) || (ages->contains(id) && ages->at(id) > 0))
      beginning.insert(id);
  }
  const bool has_just_ended = std::exchange(had_long_work_, !awaited.empty()) && awaited.empty();
  if (!awaited.empty()) {
    calm_since_ = now;
    awaited_ = std::move(awaited);
  }
  const bool aims = has_just_ended && abandoned_attempts_ > 0 && abandoned_attempts_ <= kAimedAttempts;
  if (slow_sessions_seen_ >= kSessionsOfUsualLoad && abandoned_attempts_ <= kAimedAttempts &&
      now >= usual_since_ + kEndOfJob) {
    slow_.clear();  // two groups in a row would take too long
  } else if (aims || now >= calm_since_ + (abandoned_attempts_ == 0 ? kCalmTime : kEndOfJob)) {
    slow_.merge(beginning);
  } else {
    return false;
  }
  awaited_.clear();
  return true;
}

// Leaves the sessions whose turn it is, and returns how long they must have been idle.
std::chrono::milliseconds WriterSessions::select_for_closing(Entries& entries, bool slow_first) {
  const auto is_slow = [this](const auto& one) { return slow_.contains(one.first); };
  const bool only_slow = slow_first && std::ranges::any_of(entries, is_slow);
  const bool is_new_group = std::exchange(closes_slow_, only_slow) != only_slow;
  closing_since_ = is_new_group ? Clock::now() : closing_since_.value_or(Clock::now());
  const auto idle = idle_limit(Clock::now() - *closing_since_ + (only_slow ? kUntilBusyOnes : Clock::duration()));
  std::erase_if(entries, [&](const auto& one) {
    return (only_slow && !is_slow(one)) || (idle.count() != 0 && (!one.second.sleeps || one.second.time < idle));
  });
  return idle;
}

bool WriterSessions::close_idle(bool can_be_abandoned) {
  std::this_thread::sleep_until(transactions_read_ + kInnodbRefresh);
  auto held = list();
  if (!held || held->empty()) return held.has_value();
  const auto idle = select_for_closing(*held, can_be_abandoned);
  const bool all = idle.count() == 0;
  if (held->empty()) return false;

  const ClientSockets sockets(pid_, port_, proxies_);
  if (!sockets.failure().empty()) {
    unheld_.say(Level::warning, "a handover can cut a transaction that has just begun, because pidfd_getfd fails: " +
                                    sockets.failure());
  }
  for (const auto& peer : peers_of(*held)) sockets.hold(peer);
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
  Entries waiting;
  for (const auto& [id, entry] : *entries) {
    const auto before = held.find(id);
    if (before == held.end()) continue;
    const bool still = before->second.sleeps && entry.sleeps && before->second.query_id == entry.query_id;
    if (still && entry.time >= idle && !locks->contains(id) && !transactions.contains(id)) {
      run_("KILL CONNECTION " + std::to_string(id));  // it may have ended, and the next list shows if it has not
    } else {
      left[id] = entry;
      if (still) waiting[id] = entry;
    }
  }
  for (const auto& peer : peers_of(waiting)) sockets.release(peer);
  std::this_thread::sleep_for(kTimeForOneStatement);
  held = std::move(left);
  for (const auto& peer : peers_of(held)) sockets.hold(peer);
}

bool WriterSessions::close_all() {
  const auto entries = list();
  if (!entries || entries->empty()) return entries.has_value();
  say(Level::warning, "cutting " + std::to_string(entries->size()) + " sessions of the writer's port");
  for (const auto& [id, entry] : *entries) run_("KILL CONNECTION " + std::to_string(id));
  return true;
}

}  // namespace plan::watch
