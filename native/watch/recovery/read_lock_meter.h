// A read lock pauses Galera, so a server with one does not apply a new view either. That alone loses no write. This
// finds the views before which no write waits, and which a crash therefore leaves restorable (saved_view.h).
//
// The evidence, in the order of events:
//   1. The server is Synced, so it has no lock. Its appliers have taken some number of events from the receive queue.
//   2. The number stays the same until the view is saved.
//   3. Galera is paused. It has then committed all those events, and has written its position to grastate.dat.
//   4. The appliers have taken exactly one more event, and the queue is empty. That event is the view.
// In any other case a write may wait. The status does not show what kind of event an applier holds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "watch/member/seen.h"
#include "watch/recovery/saved_view.h"

namespace plan::watch {

class ReadLockMeter {
 public:
  // Takes each poll. Returns the view that the server has not applied, unless no write can wait before it.
  [[nodiscard]] std::optional<SavedView> view_behind_writes(const Answer& answer);

 private:
  struct Baseline {
    std::optional<std::string> node;  // changes when the server restarts, and with it the count
    std::int64_t received = 0;

    bool operator==(const Baseline&) const = default;
  };

  [[nodiscard]] bool holds_only_view(const Answer& answer) const;

  std::optional<Baseline> baseline_;
  std::optional<SavedView> candidate_;  // the last poll had the evidence for it
  std::optional<SavedView> complete_;   // no write waits before it
};

}  // namespace plan::watch
