#include "tests/watch/fake_orchestrator.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

namespace plan::watch {

FakeOrchestrator::~FakeOrchestrator() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
    changed_.notify_all();
  }
  server_.stop();
}

FakeOrchestrator::Call FakeOrchestrator::next_call() {
  std::unique_lock lock(mutex_);
  EXPECT_TRUE(changed_.wait_for(lock, std::chrono::seconds(20), [&] { return !calls_.empty(); }));
  if (calls_.empty()) return {};
  Call call = calls_.front();
  calls_.pop_front();
  return call;
}

void FakeOrchestrator::ask_for_run(const std::string& reason) {
  const std::lock_guard lock(mutex_);
  run_ = reason;
  changed_.notify_all();
}

void FakeOrchestrator::answer_next(test::HttpAnswer answer) {
  const std::lock_guard lock(mutex_);
  answers_.push_back(std::move(answer));
}

void FakeOrchestrator::hold_nothing() {
  const std::lock_guard lock(mutex_);
  holds_ = false;
}

Card FakeOrchestrator::card() const {
  Card card;
  card.process = {"db1.example.com", "Galera::Host[m]"};
  card.cluster = "cluster_1";
  card.service = "mariadb.service";
  card.orchestrator = server_.url();
  card.tls = {pair_.certificate, pair_.private_key, authority_.certificate(), ""};
  return card;
}

test::HttpAnswer FakeOrchestrator::answer(const test::HttpRequest& request) {
  const auto body = boost::json::parse(request.body).as_object();
  std::unique_lock lock(mutex_);
  calls_.push_back({request.path, body, Clock::now(), request.peer});
  changed_.notify_all();
  if (!answers_.empty()) {
    const auto scripted = answers_.front();
    answers_.pop_front();
    return scripted;
  }
  const auto number = ++received_;
  const std::chrono::milliseconds time(holds_ ? body.at("wait_ms").to_number<int>() : 0);
  changed_.wait_for(lock, time,
                    [&] { return received_ != number || body.at("known").as_string() != known() || over_; });
  const std::string run = run_.empty() ? "null" : R"({"reason": ")" + run_ + "\"}";
  return {200, R"({"protocol": 1, "known": ")" + known() + R"(", "run": )" + run + "}", ""};
}

}  // namespace plan::watch
