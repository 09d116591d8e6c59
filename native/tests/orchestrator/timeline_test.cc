// What people find of a cluster afterwards: the time line itself, and what the service puts into it.
#include <boost/json.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "orchestrator/store/memory.h"
#include "orchestrator/timeline.h"
#include "tests/orchestrator/desk.h"

namespace plan::orchestrator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::SizeIs;

Instant at(int second) { return Instant(std::chrono::seconds(1'000'000'000 + second)); }

// The oldest first, as "member: text".
std::vector<std::string> texts(const boost::json::array& events) {
  std::vector<std::string> result;
  for (const auto& event : events) {
    const auto& member = event.at("member");
    result.insert(result.begin(), (member.is_null() ? "" : std::string(member.as_string()) + ": ") + std::string(event.at("text").as_string()));
  }
  return result;
}

const Timeline::Subject kDb1{"db1", "m", "member"};

TEST(Timeline, HasAnEntryForWhatIsNotAsItWas) {
  Timeline timeline;
  for (const char* is : {"is well", "is well", "is ill", "", "is ill"}) timeline.follow(kDb1, is, at(0));
  EXPECT_THAT(texts(timeline.describe()), ElementsAre("db1: is well", "db1: is ill", "db1: is ill"));
}

TEST(Timeline, LeavesOutAStateThatDoesNotLast) {
  Timeline timeline;
  timeline.follow(kDb1, "is down", at(0));
  timeline.follow_if_lasting(kDb1, "is unknown", at(1));
  timeline.follow(kDb1, "is down", at(9));
  timeline.follow_if_lasting(kDb1, "is blocked", at(20));
  EXPECT_THAT(texts(timeline.describe()), ElementsAre("db1: is down"));
  EXPECT_TRUE(timeline.behind());
  timeline.follow_if_lasting(kDb1, "is blocked", at(30));
  EXPECT_THAT(texts(timeline.describe()), ElementsAre("db1: is down", "db1: is blocked"));
  EXPECT_FALSE(timeline.behind());
}

TEST(Timeline, KeepsTheLastEntriesAndTakesTheOthersOutOfTheStore) {
  Timeline timeline;
  for (int i = 1; i <= 1003; ++i) timeline.add(std::to_string(i), at(i));
  EXPECT_THAT(timeline.describe(), SizeIs(1000));
  EXPECT_EQ(timeline.describe().front().at("text"), "1003");
  EXPECT_EQ(timeline.describe().back().at("id"), 4);
  Transaction transaction;
  timeline.stage("p", transaction);
  EXPECT_THAT(transaction.events, SizeIs(1000));
  EXPECT_THAT(transaction.past, ElementsAre(std::pair<std::string, std::uint64_t>("p", 3)));
}

TEST(Timeline, MembersNeverPushOutACommandAndTheStoreStaysSmall) {
  Timeline timeline;
  std::map<std::uint64_t, StoredEvent> store;
  timeline.add("ops sent starts", at(0), {{"person", "ann"}});
  for (int i = 1; i <= 3500; ++i) {
    timeline.follow(kDb1, std::to_string(i), at(300 * i));
    Transaction transaction;
    timeline.stage("p", transaction);
    timeline.committed();
    for (const auto& row : transaction.events) store[row.id] = row;
    for (const auto& [_, id] : transaction.past) store.erase(store.begin(), store.upper_bound(id));
    ASSERT_LE(store.size(), 2001U);
  }
  Timeline restarted;
  for (const auto& [_, row] : store) ASSERT_TRUE(restarted.restore(row).ok());
  const auto events = restarted.describe();
  EXPECT_EQ(events, timeline.describe());
  EXPECT_THAT(events, SizeIs(1001));
  EXPECT_EQ(events.back().at("id"), 1);
  EXPECT_EQ(events.back().at("person"), "ann");
}

TEST(Timeline, KeepsAPinnedEntryAcrossARestartHoweverManyFollow) {
  Timeline timeline;
  timeline.pin({"db4", "r", "replica"}, "came", at(0));
  timeline.pin({"db5", "r", "replica"}, "came", at(0));
  timeline.unpin({"db5", "r", "replica"}, "left", at(0));
  for (int i = 1; i <= 2500; ++i) timeline.follow(kDb1, std::to_string(i), at(300 * i));
  Transaction transaction;
  timeline.stage("p", transaction);
  Timeline restarted;
  for (const auto& row : transaction.events) ASSERT_TRUE(restarted.restore(row).ok());
  ASSERT_THAT(restarted.pinned(), SizeIs(1));
  EXPECT_EQ(restarted.pinned().begin()->first.certname, "db4");
  EXPECT_THAT(restarted.describe(), SizeIs(1000));
}

TEST(Timeline, ClipsTextsBetweenCharacters) {
  Timeline timeline;
  std::string text(499, 'x');
  timeline.add(text + "üü", at(0));
  EXPECT_THAT(texts(timeline.describe()), ElementsAre(text + "…"));
}

// Ten times a second for a day.
TEST(Timeline, IsNotFilledByAMemberThatChangesToAndFro) {
  Timeline timeline;
  timeline.follow({"db2", "m", "member"}, "is well", at(0));
  for (int i = 0; i < 864'000; ++i) timeline.follow(kDb1, i % 2 == 0 ? "is ill" : "is well", at(i / 10));
  EXPECT_THAT(timeline.describe(), SizeIs(::testing::Le(1 + 150 + 288)));
  EXPECT_EQ(timeline.describe().back().at("member"), "db2");
  EXPECT_THAT(std::string(timeline.describe().front().at("text").as_string()), HasSubstr("(3000 changes since the previous entry)"));
}

TEST(Timeline, TellsWhatWasLeftOutOnceItMay) {
  Timeline timeline;
  for (int i = 0; i < 153; ++i) timeline.follow(kDb1, i % 2 == 0 ? "is ill" : "is well", at(0));
  EXPECT_THAT(timeline.describe(), SizeIs(150));
  EXPECT_TRUE(timeline.behind());
  timeline.follow(kDb1, "is ill", at(299));
  EXPECT_THAT(timeline.describe(), SizeIs(150));
  timeline.follow(kDb1, "is ill", at(300));
  EXPECT_FALSE(timeline.behind());
  EXPECT_EQ(timeline.describe().front().at("text"), "is ill (3 changes since the previous entry)");
}

TEST(Timeline, RefusesWhatCannotBeRead) {
  Timeline timeline;
  EXPECT_EQ(timeline.restore({"p", 1, "{"}).error().code, "store.damaged");
  EXPECT_EQ(timeline.restore({"p", 1, "7"}).error().code, "store.damaged");
}

// ------------------------------------------------------------------------------------------------ of a cluster

constexpr const char* kPlan = R"PLAN(
  Array[Desk::Member] $all = []
  action remember {
    $word from $who <- delayed where $word == 'in'
    $all = $all + [$who]
  }
  action forget {
    $word from $who <- delayed where $word == 'out'
    $all = $all.filter |$one| { $one != $who }
  }
  public input Variant[String, Sensitive[String]] words { operator => true }
  action listen {
    $word <- words
    "heard" -> drain
  }
  function overview(Hash $heard) {
    $members = $all.map |$who| {
      $seen = $heard[$who]['seen']
      $word = if $seen =~ Hash { $seen['server'] } else { undef }
      { member => $who, role => undef, position => 'x', state => $word,
        health => if $word == 'well' { 'healthy' } else { 'degraded' },
        run => if $word == 'ill' { 'it is ill' } else { undef } }
    }
    $ill = $members.filter |$one| { $one['health'] != 'healthy' and $one['state'] != undef }
    {
      size => 2, members => $members, decisions => [], health => if $ill.empty { 'healthy' } else { 'degraded' },
      problems => $ill.map |$one| { { member => $one['member'], health => $one['health'], text => "is ${one['state']} since yesterday" } },
    }
  }
)PLAN";

class TimelineOfACluster : public ::testing::Test {
 protected:
  TimelineOfACluster() { open(0); }
  void open(int second, const std::string& plan = kPlan) {
    service_.reset();
    ServiceOptions options;
    options.certname = "orchestrator";
    auto opened = Service::open(store_, options);
    PLAN_ASSERT(opened.ok());
    service_ = std::move(opened).value();
    EXPECT_TRUE(service_->configure({desk_declaration("desk_1", 1, plan)}, at(second)).empty());
    PLAN_ASSERT(service_->commit().ok());
    look(second);
  }
  // As the daemon does: what is found is stored.
  void look(int second) {
    static_cast<void>(service_->review(at(second)));
    PLAN_ASSERT(service_->commit().ok());
  }
  void sees(const std::string& word, int second) {
    const auto body = boost::json::serialize(boost::json::object{{"protocol", 1}, {"cluster", "desk_1"}, {"seen", {{"server", word}}}});
    ASSERT_TRUE(service_->watch("db1", db1_.identity(), body, at(second)).ok());
    look(second);
  }
  void join(int second) {
    db1_.join();
    db1_.send("delayed", values::Value::string("in"));
    ASSERT_EQ(db1_.exchange(*service_, at(second)), "");
    look(second);
  }
  Result<boost::json::value> order(boost::json::value value, bool dry_run = false) {
    auto answer = service_->order({"desk_1", "words", "root@host", std::move(value), dry_run}, at(50));
    PLAN_ASSERT(service_->commit().ok());
    return answer;
  }
  std::vector<std::string> events() const { return texts(service_->timeline("desk_1").at("events").as_array()); }

  MemoryStore store_{{"0123456789abcdef0123456789abcdef", 5}};
  std::unique_ptr<Service> service_;
  Member db1_{"db1"};
};

TEST_F(TimelineOfACluster, TellsWhoComesHowTheyAreAndWhoGoes) {
  join(1);
  sees("well", 2);
  sees("ill", 3);
  sees("well", 4);
  db1_.send("delayed", values::Value::string("out"));
  ASSERT_EQ(db1_.exchange(*service_, at(5)), "");
  look(5);
  EXPECT_THAT(events(), ElementsAre("The cluster is healthy", "db1: has joined", "db1: is well", "db1: is ill since yesterday",
                                    "db1: is asked to run its agent, because it is ill", "The cluster is degraded", "db1: is well",
                                    "The cluster is healthy", "db1: is no longer a member"));
}

TEST_F(TimelineOfACluster, GoesOnAfterARestart) {
  join(1);
  sees("well", 2);
  const auto before = events();
  open(10);
  EXPECT_EQ(events(), before);              // nobody was heard yet: no news
  sees("well", 12);
  EXPECT_EQ(events(), before);
  open(20);
  sees("ill", 21);
  EXPECT_THAT(events(), SizeIs(before.size() + 3));
  EXPECT_EQ(events().at(before.size()), "db1: is ill since yesterday");
}

// Its agent has not run for longer than usual.
TEST_F(TimelineOfACluster, TellsThatSomebodyWithoutAWatcherFellSilent) {
  open(0, R"PLAN(
  function overview(Hash $heard) {
    $members = $heard.map |$who, $about| {
      { member => $who, role => undef, position => undef, run => undef, state => if $about['recent'] { 'well' } else { 'silent' }, health => 'healthy' }
    }
    { size => 1, members => $members, problems => [], decisions => [], health => 'healthy' }
  }
)PLAN");
  join(1);
  look(2400);
  EXPECT_EQ(events().back(), "db1: is well");
  look(2402);
  EXPECT_EQ(events().back(), "db1: is silent");
}

// Here a member's planned work is whatever its watcher reports.
TEST_F(TimelineOfACluster, HasTheBeginningAndTheEndOfPlannedWork) {
  const std::string plan = R"PLAN(
  function overview(Hash $heard) {
    $members = $heard.map |$who, $about| {
      { member => $who, run => undef, state => undef, health => 'healthy', planned => $about.dig('seen', 'server') }
    }
    { size => 1, members => $members, problems => [], decisions => [], health => 'healthy' }
  }
)PLAN";
  open(0, plan);
  join(1);
  sees("no task", 2);
  sees("reboot", 3);
  sees("stop", 4);
  sees("no task", 5);
  open(6, plan);
  sees("no task either", 7);
  EXPECT_THAT(events(), ElementsAre("The cluster is healthy", "db1: has joined", "db1: has a planned reboot", "db1: has a planned stop",
                                    "db1: no longer has a planned stop"));
}

TEST_F(TimelineOfACluster, AnExchangeThatChangesNothingVisibleStoresNothingForIt) {
  join(1);
  const auto commits = store_.commits();
  db1_.ask("x");
  ASSERT_EQ(db1_.exchange(*service_, at(2)), "");
  EXPECT_EQ(store_.commits(), commits + 1);
  look(2);
  EXPECT_EQ(store_.commits(), commits + 1);
}

TEST_F(TimelineOfACluster, HasTheInputsOfOperatorsThatWereTaken) {
  ASSERT_TRUE(order("go on").ok());
  ASSERT_TRUE(order("no more", true).ok());
  ASSERT_FALSE(order(7).ok());
  EXPECT_THAT(events(), ElementsAre("The cluster is healthy", "root@host sent words 'go on': heard"));
  open(60);
  EXPECT_THAT(events(), SizeIs(2));
}

TEST_F(TimelineOfACluster, HasNoSecretOfAnOperator) {
  ASSERT_TRUE(order({{"__ptype", "Sensitive"}, {"__pvalue", "hunter2"}}).ok());
  EXPECT_THAT(events().back(), HasSubstr("root@host sent words"));
  EXPECT_THAT(events().back(), ::testing::Not(HasSubstr("hunter2")));
}

TEST_F(TimelineOfACluster, WhenThePlanCannotSayNobodyHasLeft) {
  join(1);
  const auto before = events();
  open(2, std::string(kPlan).replace(std::string(kPlan).find("    $members = $all.map"), 0, "    if $step == 1 { fail('no idea') }\n"));
  EXPECT_EQ(events(), before);
}

TEST_F(TimelineOfACluster, IsNoneOfAClusterThatIsNotThere) { EXPECT_TRUE(service_->timeline("desk_9").is_null()); }

}  // namespace
}  // namespace plan::orchestrator
