#include "watch/member/seen.h"

#include <algorithm>

#include "base/assert.h"

namespace plan::watch {

std::string_view name_of(Server server) {
  switch (server) {
    case Server::running: return "running";
    case Server::starting: return "starting";
    case Server::stopping: return "stopping";
    case Server::stopped: return "stopped";
    case Server::held: return "held";
    case Server::failed: return "failed";
    case Server::down: return "down";
  }
  PLAN_ASSERT(false);
  return {};
}

std::string_view name_of(Sql sql) {
  switch (sql) {
    case Sql::ok: return "ok";
    case Sql::denied: return "denied";
    case Sql::silent: return "silent";
    case Sql::none: return "none";
  }
  PLAN_ASSERT(false);
  return {};
}

std::string_view name_of(AgentState agent) {
  switch (agent) {
    case AgentState::idle: return "idle";
    case AgentState::running: return "running";
    case AgentState::disabled: return "disabled";
  }
  PLAN_ASSERT(false);
  return {};
}

std::string_view name_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::served: return "served";
    case Verdict::refused: return "refused";
    case Verdict::unknown: return "unknown";
  }
  PLAN_ASSERT(false);
  return {};
}

std::string printable(std::string_view text) {
  constexpr std::size_t kMaxBytes = 256;
  std::string result(text.substr(0, kMaxBytes));
  std::replace_if(result.begin(), result.end(), [](char one) { return one < ' ' || one > '~'; }, '?');
  return result;
}

bool serves(const Seen& seen) {
  const Answer& answer = seen.answer;
  if (seen.server != Server::running) return false;
  return answer.sql == Sql::none || (answer.cluster_status == "Primary" && answer.local_state == "Synced");
}

bool differs(const Seen& before, const Seen& now) {
  Seen moved = before;
  moved.answer.seqno = now.answer.seqno;
  moved.answer.counters = now.answer.counters;
  moved.replication = now.replication;
  moved.disk_stuck = now.disk_stuck;
  moved.gcache = now.gcache;
  moved.probed.accounts = now.probed.accounts;
  moved.probed.last_own_write = now.probed.last_own_write;
  moved.probed.definitions = now.probed.definitions;
  return moved != now;
}

}  // namespace plan::watch
