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

#include "watch/log.h"
#include "watch/seen.h"
#include "watch/session.h"
#include "watch/writer/client_sockets.h"
#include "watch/writer/lock_plugin.h"

namespace plan::watch {

class WriterSessions {
 public:
  // `pid`: of the server. Sessions up to `last_other_id` are left alone.
  WriterSessions(RunSql run, LockPlugin& plugin, int pid, std::int64_t last_other_id);

  void add_proxies(const std::set<std::string>& addresses) { proxies_.insert(addresses.begin(), addresses.end()); }

  // Call these repeatedly. Each returns false if the server does not answer.
  bool is_calm();     // no session has had long work for a moment
  bool close_idle();  // true when none is left
  bool close_all();

  [[nodiscard]] const std::vector<AwaitedSession>& awaited() const { return awaited_; }

 private:
  using Clock = std::chrono::steady_clock;

  struct Entry {
    std::string account, peer, query_id;
    bool sleeps = false;
    std::chrono::milliseconds time{};  // in its present state
  };
  using Entries = std::map<std::int64_t, Entry>;
  using Figures = std::map<std::int64_t, std::int64_t>;  // by session

  std::optional<Entries> list();
  std::optional<std::string> proxy_address(const std::string& host);
  std::optional<Figures> read_figures(const char* query);
  std::optional<Figures> read_locks();
  void close_round(const ClientSockets& sockets, Entries& held, const Figures& transactions,
                   std::chrono::milliseconds idle);

  const RunSql run_;
  LockPlugin& plugin_;
  const int pid_;
  const std::int64_t last_other_id_;
  std::set<std::string> proxies_;
  std::map<std::string, std::set<std::string>> resolved_;
  bool sees_locks_ = true;
  Clock::time_point calm_since_ = Clock::now(), transactions_read_{};
  std::optional<Clock::time_point> closing_since_;
  std::map<std::int64_t, Clock::time_point> locked_since_;
  std::vector<AwaitedSession> awaited_;
  Topic unheld_;
};

}  // namespace plan::watch
