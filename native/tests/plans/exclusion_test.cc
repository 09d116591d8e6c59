// Members that an operator excludes: the others go on without them, and what is when they come back.
#include "operator_words.h"

namespace plan::engine::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class Exclusion : public OperatorWords {};

TEST_F(Exclusion, TheOthersGoOnWithoutOneThatNeverComesBack) {
  comes_back("db1", kOne, 105);
  comes_back("db2", kOne, 109);
  apply_all();
  EXPECT_THAT(bootstrapping(), IsEmpty());
  EXPECT_EQ(say("exclusions", "db3"),
            "db3 was Primary when it last reported, at position 100 of " + std::string(kOne) +
                ": if it still runs, there will be two clusters; later writes that reached no other member are lost");
  apply_all();
  EXPECT_THAT(bootstrapping(), ElementsAre("db2"));
  EXPECT_TRUE(emitted("db1", "Galera_member"));
  EXPECT_THAT(parameter("db2", "peers"), HasSubstr("10.0.0.3"))
      << "whoever is excluded must not answer";
  EXPECT_THAT(cluster.variable("decisions"), HasSubstr(R"("by":"root")"));
  EXPECT_THAT(cluster.variable("decisions"), HasSubstr("at position 109 of"));
}

TEST_F(Exclusion, ItDoesNotMatterWhetherTheOthersWereHeardBefore) {
  exclude("db3");
  comes_back("db1", kOne, 105);
  comes_back("db2", kOne, 109);
  apply_all();
  EXPECT_THAT(bootstrapping(), ElementsAre("db2"));
}

// It was Primary with them after it had been excluded, and never joined here again.
TEST_F(Exclusion, OneThatWasSeenAfterwardsIsExcludedOnceMore) {
  exclude("db3");
  databases["db1"] = {true, true, data(kOne, 105) + kTogether};
  run("db1");
  power_goes();
  comes_back("db1", kOne, 105);
  comes_back("db2", kOne, 109);
  apply_all();
  EXPECT_THAT(bootstrapping(), IsEmpty());
  EXPECT_THAT(waits_for(), HasSubstr("1 more member(s) of cluster 'c' to report"));
  exclude("db3");
  apply_all();
  EXPECT_THAT(bootstrapping(), ElementsAre("db2"));
}

TEST_F(Exclusion, OneThatComesBackBeforeTheyWentOnIsAMemberAgainAndCounts) {
  comes_back("db1", kOne, 105);
  apply_all();
  exclude("db3");
  comes_back("db3", kOne, 120);
  EXPECT_EQ(of_nodes("excluded"), "{}");
  comes_back("db2", kOne, 109);
  apply_all();
  EXPECT_THAT(bootstrapping(), ElementsAre("db3"));
}

TEST_F(Exclusion, OneThatIsPrimaryApartIsTold) {
  comes_back("db1", kOne, 105);
  comes_back("db2", kOne, 109);
  exclude("db3");
  apply_all();
  databases["db3"] = {true, true, data(kOne, 130) + R"(, "cluster_size": 1)"};
  run("db3");
  EXPECT_THAT(waits_for(), HasSubstr("you to choose between two parts of cluster 'c' that are both Primary: one is db3"));
  EXPECT_THAT(cluster.variable("view"), testing::Not("1"));
}

// It joins like a new member, and gets no role: its rows would be replaced by those of the others.
TEST_F(Exclusion, OneThatIsPrimaryApartIsToldAlsoWhenItsAgentHasLostItsState) {
  comes_back("db1", kOne, 105);
  comes_back("db2", kOne, 109);
  exclude("db3");
  apply_all();
  databases["db3"] = {true, true, data(kOne, 130) + R"(, "cluster_size": 1)"};
  joins_anew("db3");
  catalog_is_done("db3");
  apply("db3");
  EXPECT_THAT(waits_for(), HasSubstr("you to choose between two parts of cluster 'c' that are both Primary: one is db3"));
  EXPECT_EQ(members.at("db3")->variable("the_role"), "null");
}

// It had joined the others by itself, and was the last to run; that nobody could write down.
TEST_F(Exclusion, S5_WhatOneHasThatIsPrimaryAloneIsNotPassedOver) {
  go_on_without_db3();
  power_goes();
  for (const char* name : {"db1", "db2"}) comes_back(name, kOne, 109);
  is_primary("db3", 1, "null");
  last.clear();
  apply_all();
  EXPECT_THAT(bootstrapping(), IsEmpty());
  EXPECT_THAT(cluster.variable("last_news"), HasSubstr("once had position 130 of " + std::string(kOne)));
}

TEST_F(Exclusion, OneThatWasInTheClusterAfterItsLastStartIsAMemberAgain) {
  const std::string start = go_on_without_db3();
  power_goes();
  for (const char* name : {"db1", "db2"}) comes_back(name, kOne, 109);
  last.clear();
  is_primary("db3", 1, start);
  EXPECT_EQ(of_nodes("excluded"), "{}");
  for (const char* name : {"db1", "db2"}) run(name);
  EXPECT_THAT(bootstrapping(), IsEmpty());
  for (const char* name : {"db1", "db2"}) EXPECT_TRUE(emitted(name, "Galera_member")) << name;
}

// The others' runs came first, and one of them was to start the cluster: db3's server answered it.
TEST_F(Exclusion, AStartThatWasRefusedIsNotTheLast) {
  const std::string start = go_on_without_db3();
  power_goes();
  for (const char* name : {"db1", "db2"}) {
    looks(name, kOne, 109);
    databases[name].starts = false;
  }
  apply_all();
  ASSERT_THAT(bootstrapping(), testing::SizeIs(1));
  is_primary("db3", 1, start);
  EXPECT_EQ(of_nodes("excluded"), "{}");
  EXPECT_EQ(of_nodes("apart"), "{}");
}

// The same in a cluster that was never started again.
TEST_F(Exclusion, AFirstStartThatWasRefusedIsNone) {
  exclude("db3");
  for (const char* name : {"db1", "db2"}) {
    looks(name, kOne, 109);
    databases[name].starts = false;
  }
  apply_all();
  ASSERT_THAT(bootstrapping(), testing::SizeIs(1));
  is_primary("db3", 1, "null");
  EXPECT_EQ(of_nodes("excluded"), "{}");
  EXPECT_EQ(of_nodes("apart"), "{}");
}

// Another one has its role. It runs, and may be the last that does.
TEST_F(Exclusion, S3_OneThatComesBackToAFullClusterMustNotAnswerWhenItIsStarted) {
  const std::string start = db4_replaces_db3();
  is_primary("db3", 4, start);
  EXPECT_THAT(waits_for(), HasSubstr("a free role for db3"));
  power_goes();
  for (const char* name : {"db1", "db2", "db4"}) comes_back(name, kOne, 109);
  for (int i = 0; i < 3; ++i) {
    for (const char* name : {"db1", "db2", "db4"}) apply(name);
  }
  ASSERT_THAT(bootstrapping(), testing::SizeIs(1));
  EXPECT_THAT(parameter(bootstrapping()[0], "peers"), HasSubstr("10.0.0.3"));
}

// Its server starts at boot, finds nobody, and would answer for ever.
TEST_F(Exclusion, OneWithoutARoleIsHeldLikeTheOthers) {
  const std::string start = db4_replaces_db3();
  is_primary("db3", 4, start);
  for (const char* name : {"db1", "db2", "db4"}) apply(name);
  power_goes();
  for (const char* name : {"db1", "db2", "db4"}) looks(name, kOne, 109);
  databases["db3"] = {false, true, data(kOne, 130) + R"(, "running": true, "held": false)"};
  run("db3");
  EXPECT_EQ(parameter("db3", "hold", "Galera_observe"), "true");
  EXPECT_THAT(part("data", "highest"), HasSubstr(":130")) << "what it has counts";
}

// It joined them by itself, and power went before anybody was heard.
TEST_F(Exclusion, S5_OneThatOnlyTheLastViewKnowsOfIsWaitedFor) {
  go_on_without_db3();
  power_goes();
  comes_back("db1", kOne, 130, R"(, "companions": ["a", "b", "c"])");
  comes_back("db2", kOne, 130, R"(, "companions": ["b", "a", "c"])");
  apply_all();
  EXPECT_THAT(bootstrapping(), IsEmpty());
  EXPECT_THAT(waits_for(), HasSubstr("1 more member(s) of cluster 'c' to report"));
  exclude("db3");
  apply_all();
  EXPECT_THAT(bootstrapping(), testing::SizeIs(1));
}

// The one that was with db2 last is db3, and not db1, which is known under another name.
TEST_F(Exclusion, S5_WhoIsExcludedStandsForNobodyElse) {
  go_on_without_db3();
  databases["db1"].more += R"(, "companions": ["a", "b"])";
  databases["db2"].more += R"(, "companions": ["b", "a"])";
  for (const char* name : {"db1", "db2"}) run(name);
  power_goes();
  comes_back("db2", kOne, 130, R"(, "companions": ["b", "c"])");
  exclude("db1");
  apply_all();
  EXPECT_THAT(bootstrapping(), IsEmpty());
  EXPECT_THAT(waits_for(), HasSubstr("1 more member(s) of cluster 'c' to report (db1, db3, excluded earlier, may have come back)"));
  exclude("db3");
  apply_all();
  EXPECT_THAT(bootstrapping(), ElementsAre("db2"));
}

TEST_F(Exclusion, OneThatWaitsForARoleCanBeExcluded) {
  const std::string start = db4_replaces_db3();
  is_primary("db3", 4, start);
  for (const char* name : {"db1", "db2"}) is_primary(name, 3, start);
  exclude("db3");
  EXPECT_EQ(cluster.queue("arrivals"), "[]");
}

// It waited for a role when it was excluded again, and is not given the next one that is free.
TEST_F(Exclusion, OneThatIsExcludedWaitsForNoRole) {
  const std::string start = db4_replaces_db3();
  is_primary("db3", 4, start);
  is_primary("db1", 4, start);
  for (const char* name : {"db1", "db2", "db4"}) apply(name);
  power_goes();
  for (const char* name : {"db1", "db4"}) comes_back(name, kOne, 130);
  exclude("db3");
  exclude("db2");
  EXPECT_THAT(of_nodes("role"), testing::Not(HasSubstr("db3")));
  comes_back("db4", kOne, 130);
  apply("db1");
  EXPECT_THAT(bootstrapping(), testing::SizeIs(1));
}

TEST_F(Exclusion, OneThatLeavesWhileItWaitsGetsNoRole) {
  add("db4");
  EXPECT_THAT(waits_for(), HasSubstr("a free role for db4"));
  leaves("db4");
  EXPECT_EQ(cluster.queue("arrivals"), "[]");
  exclude("db3");
  EXPECT_THAT(of_nodes("role"), testing::Not(HasSubstr("db4")));
  EXPECT_EQ(cluster.queue("departures"), "[]");
}

// Its server started at boot, and has joined them by itself.
TEST_F(Exclusion, OneThatHasJoinedTheOthersAlreadyIsAMemberAgain) {
  comes_back("db1", kOne, 105);
  comes_back("db2", kOne, 109);
  exclude("db3");
  apply_all();
  databases["db3"] = {true, true, data(kOne, 130) + R"(, "cluster_size": 3)"};
  run("db3");
  EXPECT_THAT(of_nodes("role"), HasSubstr("db3"));
  EXPECT_EQ(waits_for(), "");
}

TEST_F(Exclusion, WhatCannotBeMeantIsRefused) {
  EXPECT_EQ(say("exclusions", "db4"), "refused: cluster 'c' has no member db4; it has db1, db2, db3");
  EXPECT_THAT(say("accepted_losses", "db4"), HasSubstr("refused"));
  exclude("db3");
  EXPECT_THAT(say("exclusions", "db3"), HasSubstr("refused: db3 is excluded already"));
  EXPECT_THAT(say("gone_machines", "db2"), HasSubstr("refused: db2 is not excluded"));
}

// Its machine is gone, and its address has become that of somebody else.
TEST_F(Exclusion, NobodyAsksAtTheAddressOfAMachineThatIsGone) {
  go_on_without_db3();
  EXPECT_THAT(say("gone_machines", "db3"), HasSubstr("the address of db3 is not checked any more"));
  power_goes();
  for (const char* name : {"db1", "db2"}) comes_back(name, kOne, 120);
  apply_all();
  ASSERT_THAT(bootstrapping(), ElementsAre("db1"));
  EXPECT_THAT(parameter("db1", "peers"), testing::Not(HasSubstr("10.0.0.3")));
}

// The store was set back to when db3 was excluded. It may have come back after that, and have the newest data.
TEST_F(Exclusion, S7_AnExclusionFromBeforeALossOfMemoryCountsNoMore) {
  exclude("db3");
  exchange(cluster.step(RunStarted{{}, {}, {}, value_of(R"({"memory_lost_at": 7})")}), "puppet");
  for (const char* name : {"db1", "db2"}) comes_back(name, kOne, 105);
  apply_all();
  EXPECT_THAT(bootstrapping(), IsEmpty());
  EXPECT_THAT(waits_for(), HasSubstr("a report from 1 more member(s)"));
  EXPECT_THAT(waits_for(), HasSubstr("if db3, excluded earlier, never comes back, 'puppet galera exclude c MEMBER'"));
  exclude("db3");
  apply_all();
  EXPECT_THAT(bootstrapping(), ElementsAre("db1"));
  EXPECT_THAT(parameter("db1", "peers"), HasSubstr("10.0.0.3"));
}

}  // namespace
}  // namespace plan::engine::test
