// Members that leave, and those that are declared again before the cluster could let them go.
#include "cluster_room.h"

namespace plan::engine::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class LeavingMembers : public ClusterRoom {
 protected:
  // db1 was given the right to start the cluster, and its server did not start.
  void db1_fails_to_start() {
    databases["db1"].starts = false;
    add("db1");
    apply("db1");
  }
  std::string say(const std::string& input, const std::string& name) {
    const Effects effects = cluster.step(Ordered{input, values::Value::string(name), "root"});
    exchange(effects, "puppet");
    if (effects.refused) return "refused: " + effects.refused->message;
    return effects.answers.empty() ? "" : values::to_string(effects.answers.at(0));
  }
  [[nodiscard]] std::string cluster_waits() {
    std::string text;
    for (const auto& one : cluster.engine().waiting()) text += one.text() + "\n";
    return text;
  }
};

// The catalog of one that is absent says that all is installed, too.
TEST_F(LeavingMembers, OneThatLeavesStartsNothingAnyMore) {
  db1_fails_to_start();
  Actor& member = *members.at("db1");
  exchange(member.step(RunEnded{}), "db1");
  exchange(member.step(RunStarted{}), "db1");
  exchange(member.step(Leaving{}), "db1");
  exchange(member.step(EventPosted{"install_complete", {}, "Event[install_complete]"}), "db1");
  catalog_is_done("db1");
  apply("db1");
  EXPECT_TRUE(member.engine().ended());
  EXPECT_EQ(of_nodes("role"), "{}");
  EXPECT_EQ(part("right", "run"), "null");
}

// Its departure waits, because it has armed its grant.
TEST_F(LeavingMembers, OneThatIsDeclaredAgainStays) {
  add("db1");
  while (part("right", "run") == "null") apply_one("db1");
  exchange(cluster.step(Received{{MessageKind::leave, {"db1", "Galera::Host[m]"}, {"puppet", "Galera::Cluster[c]"}, "", "", {}, 0}}), "puppet");
  EXPECT_THAT(cluster.queue("departures"), HasSubstr("db1")) << "it may be starting the cluster";
  members.clear();
  batches.clear();
  databases["db1"].starts = false;
  add("db1");
  apply("db1");
  EXPECT_EQ(cluster.queue("departures"), "[]");
  databases["db1"].starts = true;
  run("db1");
  EXPECT_THAT(cluster.states(), testing::ElementsAre("born"));
  EXPECT_THAT(of_nodes("role"), HasSubstr("db1"));
}

TEST_F(LeavingMembers, OneThatWaitsForARoleMayBeGoneForGood) {
  for (const char* name : {"db1", "db2", "db3", "db4"}) add(name);
  for (const char* name : {"db1", "db2", "db3", "db4"}) apply(name);
  ASSERT_THAT(cluster_waits(), HasSubstr("a free role for db4"));
  EXPECT_THAT(say("exclusions", "db4"), HasSubstr("nothing is lost"));
  EXPECT_THAT(cluster_waits(), Not(HasSubstr("db4")));
  EXPECT_THAT(say("exclusions", "db4"), HasSubstr("refused"));
  run("db4");
  EXPECT_THAT(cluster_waits(), HasSubstr("a free role for db4")) << "its machine is there again";
  leaves("db3");
  run("db4");
  EXPECT_THAT(of_nodes("role"), HasSubstr("db4"));
}

}  // namespace
}  // namespace plan::engine::test
