// The time from this member's claim until it has lost the row and closed the sessions of the writer's port. A file in
// /run carries it over a restart of the watcher.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "watch/writer/election.h"
#include "watch/writer/writer_sessions.h"

namespace plan::watch {

class WriterTerm {
 public:
  WriterTerm(std::string file, RunSql run);

  // Before each step of the election. `pid`, `port`: of the server; 0 if they are unknown.
  void prepare(int pid, int port, const ProxyView& proxies);
  // After each step that has read the row
  void follow(const Election& election, const Election::Input& input, const std::optional<WriterRow>& wanted);

  [[nodiscard]] bool is_open() const { return open_; }
  [[nodiscard]] WriterSessions& sessions();
  [[nodiscard]] std::vector<AwaitedSession> awaited() const;

 private:
  void set_open(bool open);

  const std::string file_;
  const RunSql run_;
  LockPlugin plugin_{run_, file_ + ".plugin"};
  int pid_ = 0, port_ = 0;
  std::int64_t last_other_id_ = 0;
  bool open_ = false;
  std::set<std::string> proxies_;
  std::optional<WriterSessions> sessions_;
};

}  // namespace plan::watch
