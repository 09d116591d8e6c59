#include "watch/member/server_state.h"

namespace plan::watch {

Server server_state(const Unit& unit, bool released) {
  const auto& state = unit.active_state;
  if (state == "active" || state == "reloading" || unit.sub_state == "start-post") return Server::running;
  if (state == "deactivating") return Server::stopping;
  // systemd starts it again by itself, in a while; until then it has failed.
  const bool crashed = state == "failed" || unit.sub_state == "auto-restart" || unit.sub_state == "auto-restart-queued";
  if (state == "activating" && !crashed) return Server::starting;
  if (!released) return Server::held;
  if (crashed) return Server::failed;
  if (unit.job) return Server::starting;
  if (!unit.ran) return Server::down;
  return unit.result == "success" ? Server::stopped : Server::failed;
}

}  // namespace plan::watch
