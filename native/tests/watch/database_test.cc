#include "watch/sql/database.h"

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

TEST_F(DatabaseTest, ListsNoSessionsOfAServerThatStops) {
  server_.set("Threads_running", "3");
  server_.set("wsrep_local_recv_queue", "70");
  server_.set("waiting_sessions", "2");
  server_.set("applied_rows", "5");
  ask();
  const Counters stalled = ask().counters;
  EXPECT_EQ(stalled.waiting_sessions, 2);
  EXPECT_EQ(stalled.applied_rows, 5);
  EXPECT_EQ(database_.ask(::getpid(), true).counters, Counters{.recv_queue = 70});
}

TEST_F(DatabaseTest, KnowsWhatMeansUnknown) {
  server_.set("wsrep_last_committed", "18446744073709551615");
  server_.set("wsrep_cluster_state_uuid", "00000000-0000-0000-0000-000000000000");
  server_.set("wsrep_cluster_status", "");
  server_.set("read_only", "NO_LOCK");   // of MariaDB 12
  EXPECT_EQ(ask(), (Answer{.sql = Sql::ok, .cluster_status = {}, .local_state = "Synced", .cluster_size = 3, .state_uuid = {},
                           .seqno = {}, .read_only = true}));
}

TEST_F(DatabaseTest, ReportsAZeroUuidOnlyOfAPrimaryServer) {
  server_.set("wsrep_cluster_state_uuid", "00000000-0000-0000-0000-000000000000");
  EXPECT_TRUE(ask().zero_uuid);
  server_.set("wsrep_cluster_status", "Disconnected");
  EXPECT_FALSE(ask().zero_uuid);
}

TEST_F(DatabaseTest, NoticesThatQueriesAreRejected) {
  server_.set("wsrep_ready", "ON");
  server_.set("wsrep_reject_queries", "NONE");
  EXPECT_FALSE(ask().rejects_queries);
  server_.set("wsrep_reject_queries", "ALL_KILL");
  EXPECT_TRUE(ask().rejects_queries);
  server_.set("wsrep_reject_queries", "NONE");
  server_.set("wsrep_ready", "OFF");
  EXPECT_TRUE(ask().rejects_queries);
}

TEST_F(DatabaseTest, ReadsSettingsAndDirectories) {
  server_.set("sync_binlog", "0");
  server_.set("datadir", "/var/lib/mysql/");
  server_.set("log_bin_basename", "/srv/binlog/bin");
  server_.set("innodb_log_group_home_dir", "./");
  const Answer answer = ask();
  EXPECT_THAT(answer.settings, ElementsAre(testing::Pair("sync_binlog", "0")));
  EXPECT_THAT(answer.directories, ElementsAre("/var/lib/mysql/", "/srv/binlog"));
}

TEST_F(DatabaseTest, HasNoViewWhileTheServerIsNoMemberOfIt) {
  server_.set("wsrep_cluster_conf_id", "4");
  server_.set("wsrep_local_index", "0");
  EXPECT_EQ(ask().view, 4);
  server_.set("wsrep_local_index", "18446744073709551615");
  EXPECT_EQ(ask().view, std::nullopt);
}

TEST_F(DatabaseTest, ReadsTheComponentAndSurvivesALockedTable) {
  EXPECT_EQ(ask().sql, Sql::ok);
  EXPECT_EQ(database_.read_component(), std::nullopt);
  server_.set_component({{"uuid", "4", "12", "db2\xe9"}, {"uuid", "4", "12", "db1"}});
  EXPECT_EQ(ask().sql, Sql::ok);
  EXPECT_EQ(database_.read_component(), (Component{"uuid", 4, 12, {"db1", "db2?"}}));
  EXPECT_EQ(server_.logins().size(), 1U);
}

TEST_F(DatabaseTest, AnswersAgainAfterAReadOfTheComponentThatHung) {
  EXPECT_EQ(ask().sql, Sql::ok);
  server_.lose_packets(1);
  EXPECT_EQ(database_.read_component(), std::nullopt);
  EXPECT_EQ(ask().sql, Sql::ok);
}

TEST_F(DatabaseTest, DoesNotKeepTheConnectionThatIsReservedForAdministrators) {
  server_.set("max_connections", "10");
  for (const int connected : {9, 10, 11, 10}) {
    server_.set("Threads_connected", std::to_string(connected));
    EXPECT_EQ(ask().connections_full, connected >= 10) << connected;
    database_.free_reserved_connection();
    EXPECT_EQ(database_.descriptor() >= 0, connected <= 10) << connected;
  }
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
  EXPECT_EQ(ask(), (Answer{.sql = Sql::silent, .connections_full = true}));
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
