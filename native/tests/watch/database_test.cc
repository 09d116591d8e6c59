#include "watch/database.h"

#include <poll.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"
#include "tests/watch/fake_mariadb.h"

namespace plan::watch {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class DatabaseTest : public testing::Test {
 protected:
  DatabaseTest() {
    ::setenv("HOME", directory_.path().c_str(), 1);
    server_.set("wsrep_cluster_status", "Primary");
    server_.set("wsrep_local_state_comment", "Synced");
    server_.set("wsrep_cluster_size", "3");
    server_.set("wsrep_cluster_state_uuid", "4aa2f5da-3f25-11e4-b012-57c909472a64");
    server_.set("wsrep_last_committed", "17");
    server_.set("read_only", "0");
  }
  Answer ask() { return database_.ask(::getpid()); }
  // The server writes in several turns; the talk takes what is there and waits for the rest.
  void wait_for_news() const {
    pollfd news{database_.descriptor(), POLLIN, 0};
    ASSERT_EQ(::poll(&news, 1, 20'000), 1);
  }

  orchestrator::TemporaryDirectory directory_;
  FakeMariadb server_{directory_.file("mysqld.sock")};
  Database database_;
};

TEST_F(DatabaseTest, ReadsWhatTheServerSays) {
  EXPECT_EQ(ask(), (Answer{.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .cluster_size = 3,
                           .state_uuid = "4aa2f5da-3f25-11e4-b012-57c909472a64", .seqno = 17, .read_only = false}));
  EXPECT_THAT(server_.logins(), ElementsAre("root"));
}

TEST_F(DatabaseTest, KnowsWhatMeansUnknown) {
  server_.set("wsrep_last_committed", "18446744073709551615");
  server_.set("wsrep_cluster_state_uuid", "00000000-0000-0000-0000-000000000000");
  server_.set("wsrep_cluster_status", "");
  server_.set("read_only", "NO_LOCK");   // of MariaDB 12
  EXPECT_EQ(ask(), (Answer{.sql = Sql::ok, .cluster_status = {}, .local_state = "Synced", .cluster_size = 3, .state_uuid = {},
                           .seqno = {}, .read_only = true}));
}

TEST_F(DatabaseTest, KeepsItsConnectionAndReplacesOneThatWasEnded) {
  for (int i = 0; i < 3; ++i) EXPECT_EQ(ask().sql, Sql::ok);
  EXPECT_EQ(server_.logins().size(), 1U);
  server_.end_connections();
  EXPECT_EQ(ask().sql, Sql::ok);
  EXPECT_EQ(server_.logins().size(), 2U);
}

TEST_F(DatabaseTest, TriesTheAccountOfRootsOptionFiles) {
  std::ofstream(directory_.file(".my.cnf")) << "[client]\nuser = admin\npassword = secret\n";
  server_.refuse_with(1045);
  EXPECT_EQ(ask().sql, Sql::denied);
  EXPECT_THAT(server_.logins(), ElementsAre("root", "admin"));
  EXPECT_THAT(database_.refusal(), HasSubstr("no entry"));
}

TEST_F(DatabaseTest, DoesNotAskAgainWhereItIsDeniedUntilItIsToldTo) {
  server_.refuse_with(1698);
  ask();
  const auto attempts = server_.logins().size();
  EXPECT_EQ(ask().sql, Sql::denied);
  EXPECT_EQ(server_.logins().size(), attempts);
  server_.refuse_with(0);
  database_.retry();
  EXPECT_EQ(ask().sql, Sql::ok);
}

TEST_F(DatabaseTest, TakesAFullServerForSilent) {
  server_.refuse_with(1040);   // too many connections
  EXPECT_EQ(ask().sql, Sql::silent);
  server_.refuse_with(0);
  EXPECT_EQ(ask().sql, Sql::ok);
}

TEST_F(DatabaseTest, OpensOneMoreConnectionAtAServerThatHangs) {
  EXPECT_EQ(ask().sql, Sql::ok);
  server_.hang(true);
  for (int i = 0; i < 3; ++i) EXPECT_EQ(ask().sql, Sql::silent);
  server_.set("wsrep_local_state_comment", "Joined");
  server_.hang(false);
  wait_for_news();
  EXPECT_EQ(ask().local_state, "Joined");
  EXPECT_EQ(server_.logins().size(), 2U);
}

TEST_F(DatabaseTest, LogsInOnceAtAServerThatHung) {
  server_.hang(true);
  for (int i = 0; i < 3; ++i) EXPECT_EQ(ask().sql, Sql::silent);
  server_.hang(false);
  wait_for_news();
  EXPECT_EQ(ask().sql, Sql::ok);
  EXPECT_EQ(server_.logins().size(), 1U);
}

TEST_F(DatabaseTest, ConnectsAgainAfterAGreetingThatNeverEnds) {
  server_.garble_next_greeting();
  if (ask().sql == Sql::silent) wait_for_news();
  EXPECT_EQ(ask().sql, Sql::ok);
}

TEST_F(DatabaseTest, RepeatsWhatTheServerHasLost) {
  for (const char* lost : {"the login", "a query"}) {
    server_.lose_packets(1);
    if (ask().sql == Sql::silent) wait_for_news();
    EXPECT_EQ(ask().sql, Sql::ok) << lost;
  }
  EXPECT_EQ(server_.logins().size(), 2U);
}

TEST_F(DatabaseTest, GivesTheSecondTryMoreTime) {
  server_.lose_packets(2);
  for (int i = 0; i < 3; ++i) EXPECT_EQ(ask().sql, Sql::silent);
  EXPECT_THAT(server_.logins(), testing::IsEmpty());
}

TEST_F(DatabaseTest, ForgetsWhatItAskedAServerThatIsGone) {
  server_.hang(true);
  EXPECT_EQ(ask().sql, Sql::silent);
  EXPECT_EQ(database_.ask(0), Answer{});
  server_.hang(false);
  EXPECT_EQ(ask().sql, Sql::ok);
}

TEST_F(DatabaseTest, KnowsThatNoServerRuns) {
  EXPECT_EQ(ask().sql, Sql::ok);
  EXPECT_EQ(database_.ask(0), Answer{});
  EXPECT_EQ(database_.descriptor(), -1);
}

}  // namespace
}  // namespace plan::watch
