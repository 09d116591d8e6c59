// Counts the starts of a server that have failed in a row. systemd repeats them, so no single poll shows the loop.
#pragma once

#include "watch/member/seen.h"

namespace plan::watch {

class StartCounter {
 public:
  // Takes each poll. `transferring`: this start is known to have begun a state transfer.
  FailedStarts observe(Server server, bool transferring) {
    if (server == Server::starting) {
      starting_ = true;
      transferred_ = transferred_ || transferring;
    } else if (server == Server::failed) {
      failed_.all += starting_ ? 1 : 0;
      failed_.in_transfer += transferred_ ? 1 : 0;
      starting_ = transferred_ = false;
    } else if (server != Server::stopping) {
      *this = {};
    }
    return failed_;
  }

 private:
  FailedStarts failed_;
  bool starting_ = false;
  bool transferred_ = false;
};

}  // namespace plan::watch
