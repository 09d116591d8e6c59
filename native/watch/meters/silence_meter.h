// Tells a busy server from a dead one, when neither answers the watcher in time.
//
//   frozen      Its process gets no processor time. Galera drops such a member, and its sessions are lost anyway.
//   overloaded  It runs, and has lately answered the watcher or a client. Another member would get the same load.
//   hung        It runs, and has answered nobody for kHangTime.
#pragma once

#include <chrono>
#include <functional>
#include <optional>

#include "watch/member/seen.h"

namespace plan::watch {

class SilenceMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // An idle server's timers fire at least once a second.
  static constexpr std::chrono::milliseconds kFreezeTime{1500};
  // Twice as long as a snapshot usually freezes a file system
  static constexpr std::chrono::seconds kHangTime{20};

  // Call it before and after each poll, so that a freeze is known as soon as the poll has failed.
  void record_cpu(std::chrono::nanoseconds used, Time now);
  // Nothing unless the server was Primary, is silent, and is not frozen. `serves_clients` covers the time since its
  // last call.
  std::optional<Silence> observe(int pid, const Answer& answer, const std::function<bool(int port)>& serves_clients,
                                 Time now);

 private:
  int pid_ = 0;
  std::optional<Answer> last_answer_;
  std::chrono::nanoseconds cpu_{};
  Time last_run_{}, last_reply_{};
};

}  // namespace plan::watch
