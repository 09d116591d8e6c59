// Looks at one member: the unit of its database server, the server itself, and Puppet's agent.
//
// One thread owns it.
#pragma once

#include <chrono>
#include <memory>
#include <string>

#include "base/result.h"
#include "watch/member/card.h"
#include "watch/member/seen.h"

namespace plan::watch {

class Observer {
 public:
  // `released`: the file without which an agent run keeps the server stopped. `components`: the file that records them.
  // `status`: the directory with the status files of backups and jobs. `probe`: that of the client probe; empty: no probes.
  Observer(const Card& card, std::string released, std::string components, std::string status, const std::string& probe);
  ~Observer();
  Observer(const Observer&) = delete;
  Observer& operator=(const Observer&) = delete;

  // An error says that the state of the server is not known. `verdicts`: of the orchestrator's last reply.
  [[nodiscard]] Result<Seen> look(const Verdicts& verdicts);
  // Returns when the time is over, when something happened to the server, or when `wakeup` can be read.
  void wait(std::chrono::milliseconds time, int wakeup);
  // Starts an agent run, which needs nothing of this process any more.
  Status start_agent();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace plan::watch
