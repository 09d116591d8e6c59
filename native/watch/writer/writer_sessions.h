// The sessions that have come through the writer's port of a galera::haproxy: a handover waits for their long work, and
// closes them between two transactions.
//
// They are those from a proxy's address that began after this member became the writer, since the read port avoids the
// writer. An object lives for one handover, in one thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "watch/member/seen.h"
#include "watch/sql/session.h"
#include "watch/system/log.h"
#include "watch/writer/client_sockets.h"
#include "watch/writer/lock_plugin.h"

namespace plan::watch {

class WriterSessions {
 public:
  // `pid`, `port`: of the server. Sessions up to `last_other_id` are left alone.
  WriterSessions(RunSql run, LockPlugin& plugin, int pid, int port, std::int64_t last_other_id);

  void add_proxies(const std::set<std::string>& addresses) { proxies_.insert(addresses.begin(), addresses.end()); }

  // Call these repeatedly. Each returns false if the server does not answer.
  bool is_calm();  // no session has had long work for a moment, or such work is the usual load
  // True when none is left. If the handover `can_be_abandoned`, sessions that may cause that are closed first, so that
  // it does not close the others in vain.
  bool close_idle(bool can_be_abandoned);
  bool close_all();

  [[nodiscard]] const std::vector<AwaitedSession>& awaited() const { return awaited_; }

 private:
  using Clock = std::chrono::steady_clock;

  struct Entry {
    std::string account, query_id;
    std::set<std::string> peers;  // for ClientSockets; several if its host name is ambiguous
    bool sleeps = false;
    std::chrono::milliseconds time{};  // in its present state
  };
  using Entries = std::map<std::int64_t, Entry>;
  using Figures = std::map<std::int64_t, std::int64_t>;  // by session

  std::optional<Entries> list();
  std::set<std::string> peers_with_name(const std::string& name, const std::string& port);
  std::set<std::string> peers_with_cut_name(const std::string& name);
  static std::set<std::string> peers_of(const Entries& entries);
  std::chrono::milliseconds select_for_closing(Entries& entries, bool slow_first);
  std::optional<Figures> read_figures(const char* query);
  std::optional<Figures> read_locks();
  [[nodiscard]] const char* work_beyond(std::chrono::seconds limit, std::int64_t id, const Entry& entry,
                                        const Figures& locks, const Figures& ages) const;
  void close_round(const ClientSockets& sockets, Entries& held, const Figures& transactions,
                   std::chrono::milliseconds idle);

  const RunSql run_;
  LockPlugin& plugin_;
  const int pid_, port_;
  const std::int64_t last_other_id_;
  std::set<std::string> proxies_;
  std::map<std::string, std::set<std::string>> resolved_;
  std::map<std::string, std::string> proxy_names_;  // by address
  std::set<std::int64_t> slow_;                     // sessions that have had long work, or may just begin some
  int abandoned_attempts_ = 0, slow_sessions_seen_ = 0;
  bool had_long_work_ = false, closes_slow_ = false;
  bool sees_locks_ = true;
  Clock::time_point calm_since_ = Clock::now(), transactions_read_{};
  Clock::time_point usual_since_ = Clock::now();  // the last very long work, or abandoned attempt
  std::optional<Clock::time_point> closing_since_;
  std::map<std::int64_t, Clock::time_point> locked_since_;
  std::vector<AwaitedSession> awaited_;
  Topic unheld_;
};

}  // namespace plan::watch
