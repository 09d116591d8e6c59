// Keeps the orchestrator informed of what is seen at one member, and knows what it answered last.
//
// It has a thread of its own. Any thread may call it. A change is told at once; otherwise a call is held for a few seconds and
// repeated. While the orchestrator cannot be reached, or wants to be left alone, attempts get rarer.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>

#include "watch/call.h"
#include "watch/member/card.h"
#include "watch/member/seen.h"

namespace plan::watch {

struct Told {
  Reply reply;
  std::chrono::steady_clock::time_point asked;   // when the call began that was answered
};

class Teller {
 public:
  // `answered` is called by the thread after each reply that differs from the last one.
  Teller(const Card& card, std::function<void()> answered);
  ~Teller();   // waits for no answer
  Teller(const Teller&) = delete;
  Teller& operator=(const Teller&) = delete;

  void tell(const Seen& seen);
  [[nodiscard]] std::optional<Told> told() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace plan::watch
