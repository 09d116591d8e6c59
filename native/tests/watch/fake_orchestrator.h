// A fake orchestrator for the watcher's calls: it holds them as the real one does, and a test says what it answers.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <string>

#include <boost/json/object.hpp>

#include "tests/transport/https_server.h"
#include "watch/member/card.h"

namespace plan::watch {

class FakeOrchestrator {
 public:
  using Clock = std::chrono::steady_clock;
  struct Call {
    std::string path;
    boost::json::object body;
    Clock::time_point at;
    std::string peer;
  };

  FakeOrchestrator() = default;
  ~FakeOrchestrator();
  FakeOrchestrator(const FakeOrchestrator&) = delete;
  FakeOrchestrator& operator=(const FakeOrchestrator&) = delete;

  Call next_call();                             // in their order
  void ask_for_run(const std::string& reason);  // "": for none any more
  void answer_next(test::HttpAnswer answer);    // in place of its own; a call that it holds stays held
  void hold_nothing();
  test::KeyPair issue(const std::string& certname) { return authority_.issue(certname); }
  [[nodiscard]] Card card() const;              // of a process that it knows

 private:
  test::HttpAnswer answer(const test::HttpRequest& request);
  [[nodiscard]] std::string known() const { return "k" + run_; }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Call> calls_;
  std::deque<test::HttpAnswer> answers_;
  std::string run_;
  int received_ = 0;
  bool holds_ = true;
  bool over_ = false;
  test::Authority authority_{"Test CA"};
  test::KeyPair pair_ = authority_.issue("db1.example.com");
  test::HttpsServer server_{authority_, authority_.issue("localhost"), [this](const auto& request) { return answer(request); }};
};

}  // namespace plan::watch
