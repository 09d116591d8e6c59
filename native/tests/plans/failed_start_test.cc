// A server that is started and ends before it is Synced: a misspelt setting, a full disk, a file that is not there.
#include "outage_room.h"

namespace plan::engine::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class FirstStart : public ClusterRoom {
 protected:
  FirstStart() {
    for (const char* name : {"db1", "db2", "db3"}) add(name);
  }
  void all_apply() {
    for (int i = 0; i < 4; ++i) {
      for (const char* name : {"db1", "db2", "db3"}) apply(name);
    }
  }
};

// Its provider found out that no client was ever served, and gives the grant back.
TEST_F(FirstStart, OneThatServedNobodyIsNoBirth) {
  databases["db1"].starts = false;
  all_apply();
  EXPECT_THAT(cluster.variable("was_born"), "false");
  EXPECT_THAT(members.at("db1")->engine().waiting().at(0).text(), HasSubstr("the next agent run: in this one"));
  EXPECT_FALSE(members.at("db1")->engine().may_go_on()) << "its run would wait for nothing";
  databases["db1"].starts = true;
  run("db1");
  all_apply();
  EXPECT_THAT(cluster.states(), ElementsAre("born"));
  for (const char* name : {"db1", "db2", "db3"}) EXPECT_THAT(members.at(name)->engine().waiting(), IsEmpty()) << name;
}

// An earlier version took such a start for a birth. Nobody was ever Primary, and nobody has any data.
TEST_F(FirstStart, AClusterThatNeverLivedIsBornAfterAll) {
  databases["db1"].dies = true;
  while (!emitted("db1", "Galera_bootstrap")) apply_one("db1");
  databases["db1"].more = R"(, "running": false, "held": false)" + data(kOne, -1);
  all_apply();
  ASSERT_THAT(cluster.variable("was_born"), "true");
  databases["db1"] = {};
  for (const char* name : {"db1", "db2", "db3"}) run(name);
  all_apply();
  for (const char* name : {"db1", "db2", "db3"}) run(name);
  all_apply();
  EXPECT_THAT(cluster.states(), ElementsAre("born"));
  for (const char* name : {"db1", "db2", "db3"}) EXPECT_THAT(members.at(name)->engine().waiting(), IsEmpty()) << name;
}

class FailedRestart : public Outage {
 protected:
  std::string waits_of(const std::string& name) {
    std::string all;
    for (const auto& one : members.at(name)->engine().waiting()) all += one.text() + "\n";
    return all;
  }
  // db2 and db3 are Primary. The start of db1 takes longer than it is watched, and fails: `what_is_seen` of that.
  void db1_fails_late(const std::string& what_is_seen) {
    for (const char* name : {"db2", "db3"}) {
      databases[name] = {.synced = true, .more = data(kOne, 100) + R"(, "cluster_size": 2)"};
      run(name);
    }
    databases["db1"] = {.more = data(kOne, 100) + R"(, "held": false)"};
    begin_run("db1");
    while (!emitted("db1", "Galera_member")) apply_one("db1");
    databases["db1"].synced = false;
    databases["db1"].more = data(kOne, 100) + R"(, "running": false, "held": false, )" + what_is_seen;
    apply("db1");
  }
};

TEST_F(FailedRestart, EachMemberTriesOnceInARun) {
  for (const char* name : {"db1", "db2", "db3"}) databases[name].dies = true;
  for (const char* name : {"db1", "db2", "db3"}) {
    databases[name].more = data(kOne, 100) + R"(, "held": false)";
    run(name);
  }
  const std::string before = cluster.variable("grants");
  int starts = 0;
  for (int i = 0; i < 10; ++i) {
    for (const char* name : {"db1", "db2", "db3"}) {
      apply(name);
      starts += static_cast<int>(last[name].erase("Galera_bootstrap"));
    }
  }
  EXPECT_EQ(starts, 3);
  EXPECT_THAT(members.at("db2")->engine().waiting().at(0).text(), HasSubstr("the next agent run: in this one"));
  for (const char* name : {"db1", "db2", "db3"}) databases[name].dies = false;
  run("db2");
  apply_all();
  EXPECT_THAT(cluster.states(), ElementsAre("born"));
}

// Of two that lived the one that spoke last has gone; the other one runs, and cannot be Primary alone.
TEST_F(FailedRestart, WhoeverIsLeftBehindIsToldHowToGoOn) {
  std::int64_t second = 0;
  for (int time = 1; time <= 2; ++time) {
    for (const char* name : {"db1", "db2"}) {
      databases[name] = {.synced = true, .more = data(kOne, 100) + R"(, "cluster_size": 2)"};
      run(name);
    }
    EXPECT_EQ(waits_for(), "") << time;
    databases["db1"] = {.more = data(kOne, 100) + R"(, "running": true, "held": false, "sql": "ok", "cluster_status": "non-Primary", "local_state": "Initialized")"};
    begin_run("db1");
    for (int i = 0; i < 9; ++i) {
      apply("db1");
      exchange(members.at("db1")->step(Tick{}, ++second * 1000), "db1");
    }
    apply("db1");
    EXPECT_THAT(waits_of("db1"), HasSubstr("if db2 never comes back, 'puppet galera exclude c db2'")) << time;
    EXPECT_THAT(waits_for(), HasSubstr("cluster 'c' may still run there, without db1")) << time;
  }
}

// A start that finds nobody to join fails after the run has begun to wait for others.
TEST_F(FailedRestart, AStartInVainIsTold) {
  databases["db2"] = {.synced = true, .more = data(kOne, 100) + R"(, "cluster_size": 2)"};
  run("db2");
  databases["db1"] = {.starts = false, .more = data(kOne, 100) + R"(, "held": false)"};
  databases["db2"].synced = false;
  run("db1");
  EXPECT_TRUE(emitted("db1", "Galera_member"));
  EXPECT_THAT(waits_of("db1"), HasSubstr("a Primary member of cluster 'c' that it can join"));
}

TEST_F(FailedRestart, AStartThatFailsLateIsTold) {
  db1_fails_late(R"("ended": "Can't find file '/nowhere.sql'")");
  EXPECT_THAT(waits_of("db1"), HasSubstr("mariadb of db1 to start: Can't find file '/nowhere.sql'"));
  EXPECT_FALSE(members.at("db1")->engine().may_go_on()) << "its run would wait for nothing";
}

// A member that hangs accepts connections and never answers: the start fails without a fault of db1.
TEST_F(FailedRestart, AStartThatFindsNobodyLateSaysWhomItWaitsFor) {
  db1_fails_late(R"("ended": "gcs connect failed", "nobody_reached": true)");
  EXPECT_THAT(waits_of("db1"), HasSubstr("a Primary member of cluster 'c' that it can join; last reported as Primary: db2, db3"));
}

// The others live. Its run applies the file anew before it starts anything.
TEST_F(FailedRestart, ItStartsWithTheCorrectedSetting) {
  for (const char* name : {"db1", "db2", "db3"}) databases[name] = {.synced = true, .more = data(kOne, 100) + kTogether};
  const auto with = [](const char* setting) {
    return R"({"cluster": "c", "host": "db2", "address": "10.0.0.2", "override_options": {"mysqld": {")" + std::string(setting) + R"(": 300}}})";
  };
  Actor& db2 = *members.at("db2");
  exchange(db2.step(RunEnded{}), "db2");
  db2.reload_with(with("max_conections"));
  exchange(db2.step(RunStarted{}), "db2");
  catalog_is_done("db2");
  databases["db2"].dies = true;
  for (int i = 0; i < 3; ++i) {
    for (const char* name : {"db1", "db2", "db3"}) apply(name);
  }
  databases["db2"] = {.more = data(kOne, 100) + R"(, "held": false)"};
  exchange(db2.step(RunEnded{}), "db2");
  db2.reload_with(with("max_connections"));
  exchange(db2.step(RunStarted{}), "db2");
  last["db2"].clear();
  catalog_is_done("db2");
  while (!emitted("db2", "Galera_member") && !batches["db2"].empty()) apply_one("db2");
  ASSERT_TRUE(emitted("db2", "Galera_member"));
  ASSERT_TRUE(emitted("db2", "File"));
  EXPECT_THAT(json_of(*last["db2"].at("File").as_resource().parameters.as_hash().find("content")), HasSubstr("max_connections"));
}

// It fails by its own fault in its turn to restart; the others live.
TEST_F(FailedRestart, AMemberIsStartedOnceWithEachVersionOfItsSettings) {
  for (const char* name : {"db1", "db2", "db3"}) {
    databases[name] = {.synced = true, .more = data(kOne, 100) + kTogether};
    run(name);
  }
  Actor& db2 = *members.at("db2");
  exchange(db2.step(RunEnded{}), "db2");
  db2.reload_with(R"({"cluster": "c", "host": "db2", "address": "10.0.0.2", "override_options": {"mysqld": {"max_conections": 300}}})");
  exchange(db2.step(RunStarted{}), "db2");
  databases["db2"].dies = true;
  last.clear();
  catalog_is_done("db2");
  int starts = 0;
  for (int i = 0; i < 40; ++i) {
    for (const char* name : {"db1", "db2", "db3"}) {
      if (batches[name].empty()) continue;
      apply_one(name);
      if (name == std::string("db2") && last["db2"].erase("Galera_member") > 0) {
        ++starts;
        databases["db2"].more = data(kOne, 100) + R"(, "held": false)";
      }
    }
  }
  EXPECT_EQ(starts, 2);      // with the new setting, and with the last good ones
  EXPECT_THAT(waits_of("db2"), HasSubstr("mariadb of db2 to start"));
  databases["db2"].dies = false;
  run("db2");
  EXPECT_EQ(last["db2"].count("Galera_member"), 1U);
}

}  // namespace
}  // namespace plan::engine::test
