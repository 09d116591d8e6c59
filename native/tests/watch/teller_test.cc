#include "watch/teller.h"

#include <condition_variable>
#include <filesystem>
#include <mutex>

#include <boost/json/parse.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/watch/fake_orchestrator.h"

namespace plan::watch {
namespace {

using std::chrono::seconds;

class TellerTest : public testing::Test {
 protected:
  using Clock = std::chrono::steady_clock;

  std::unique_ptr<Teller> teller() {
    return std::make_unique<Teller>(orchestrator_.card(), [this] {
      const std::lock_guard lock(mutex_);
      ++answered_;
      changed_.notify_all();
    });
  }
  void await_answers(int count) {
    std::unique_lock lock(mutex_);
    EXPECT_TRUE(changed_.wait_for(lock, seconds(20), [&] { return answered_ >= count; }));
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  int answered_ = 0;
  FakeOrchestrator orchestrator_;
  Seen seen_{.server = Server::running,
             .answer = {.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .seqno = 7},
             .agent = AgentState::idle, .boot_id = "b", .invocation = ""};
};

TEST_F(TellerTest, TellsWhatIsSeen) {
  const auto told = teller();
  told->tell(seen_);
  const auto call = orchestrator_.next_call();
  EXPECT_EQ(call.path, "/plan/v1/processes/db1.example.com/Galera%3A%3AHost%5Bm%5D/watch");
  EXPECT_EQ(call.body.at("cluster").as_string(), "cluster_1");
  EXPECT_EQ(call.body.at("known").as_string(), "");
  EXPECT_EQ(call.body.at("seen"), boost::json::parse(R"({
    "server": "running", "cluster_status": "Primary", "local_state": "Synced", "cluster_size": null, "state_uuid": null,
    "seqno": 7, "read_only": null, "sql": "ok", "agent": "idle", "boot_id": "b", "invocation": null, "client": "unknown"})"));
}

TEST_F(TellerTest, TellsAChangeAtOnceAndItsPositionWithTheNextCall) {
  const auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  const auto held = orchestrator_.next_call();
  seen_.answer.seqno = 8;
  told->tell(seen_);
  seen_.server = Server::failed;
  told->tell(seen_);
  const auto change = orchestrator_.next_call();
  EXPECT_LT(change.at - held.at, seconds(4));   // before the next word without a change
  EXPECT_EQ(change.body.at("seen").at("server").as_string(), "failed");
  EXPECT_EQ(change.body.at("seen").at("seqno").as_int64(), 8);
}

// The orchestrator holds the call that arrived last, and shows what that one says.
TEST_F(TellerTest, RepeatsAChangeThatAnEarlierCallHasOverwritten) {
  const auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  const auto held = orchestrator_.next_call();
  orchestrator_.answer_next({200, R"({"protocol": 1, "known": "k", "run": null})", ""});
  seen_.server = Server::failed;
  told->tell(seen_);
  orchestrator_.next_call();
  const auto repeated = orchestrator_.next_call();
  EXPECT_LT(repeated.at - held.at, seconds(4));   // before the next call without a change
  EXPECT_EQ(repeated.body.at("seen").at("server").as_string(), "failed");
}

TEST_F(TellerTest, IsHeardAtLeastEveryFiveSeconds) {
  const auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  const auto held = orchestrator_.next_call();
  const auto next = orchestrator_.next_call();
  EXPECT_GT(next.at - held.at, seconds(3));
  EXPECT_LT(next.at - held.at, seconds(10));   // it would be taken for silent
  EXPECT_EQ(next.body.at("known").as_string(), "k");
}

TEST_F(TellerTest, KnowsAtOnceThatARunIsWanted) {
  const auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  orchestrator_.next_call();
  orchestrator_.ask_for_run("the server failed");
  await_answers(2);
  EXPECT_EQ(told->told()->reply.run, "the server failed");
  orchestrator_.ask_for_run("");
  await_answers(3);
  EXPECT_EQ(told->told()->reply.run, std::nullopt);
}

TEST_F(TellerTest, DoesNotFloodAnOrchestratorThatHoldsNoCall) {
  orchestrator_.hold_nothing();
  const auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  const auto second = orchestrator_.next_call();
  const auto third = orchestrator_.next_call();
  EXPECT_GT(third.at - second.at, seconds(3));
}

TEST_F(TellerTest, LeavesTheOrchestratorAloneForAsLongAsItSays) {
  orchestrator_.answer_next({503, R"({"error": {"code": "overloaded", "message": "too many calls"}})", "Retry-After: 3\r\n"});
  const auto told = teller();
  told->tell(seen_);
  const auto refused = orchestrator_.next_call();
  seen_.server = Server::failed;
  told->tell(seen_);
  auto next = orchestrator_.next_call();
  if (next.at < refused.at + seconds(1)) next = orchestrator_.next_call();   // it was under way when the refusal came
  EXPECT_GE(next.at - refused.at, seconds(3));
}

TEST_F(TellerTest, TriesAgainAfterWhateverWasAnswered) {
  orchestrator_.answer_next({404, R"({"error": {"code": "not_found", "message": "there is nothing"}})", ""});
  orchestrator_.answer_next({200, "<html>", ""});
  const auto told = teller();
  told->tell(seen_);
  for (int i = 0; i < 3; ++i) orchestrator_.next_call();
  await_answers(1);
  EXPECT_TRUE(told->told());
}

TEST_F(TellerTest, UsesARenewedCertificateOnceItsKeyIsThere) {
  const auto told = teller();
  const auto peer_of_next_call = [&] {
    told->tell(seen_);
    return orchestrator_.next_call().peer;
  };
  peer_of_next_call();
  peer_of_next_call();
  const auto files = orchestrator_.card().tls;
  const auto renewed = orchestrator_.issue("renewed");
  std::filesystem::rename(renewed.certificate, files.certificate);
  EXPECT_EQ(peer_of_next_call(), "db1.example.com");
  std::filesystem::rename(renewed.private_key, files.private_key);
  EXPECT_EQ(peer_of_next_call(), "renewed");
}

TEST_F(TellerTest, EndsAPauseWhenItsCertificateChanges) {
  orchestrator_.answer_next({503, "", "Retry-After: 600\r\n"});
  const auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  const auto files = orchestrator_.card().tls;
  const auto renewed = orchestrator_.issue("renewed");
  std::filesystem::rename(renewed.certificate, files.certificate);
  std::filesystem::rename(renewed.private_key, files.private_key);
  EXPECT_EQ(orchestrator_.next_call().peer, "renewed");
}

TEST_F(TellerTest, EndsWhileACallIsHeld) {
  auto told = teller();
  told->tell(seen_);
  orchestrator_.next_call();
  orchestrator_.next_call();
  const auto begin = Clock::now();
  told.reset();
  EXPECT_LT(Clock::now() - begin, seconds(4));
}

}  // namespace
}  // namespace plan::watch
