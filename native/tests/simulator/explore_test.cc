#include "simulator/exploration.h"

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "explore/seen.h"
#include "simulator/mutant_trial.h"

namespace plan::simulator {
namespace {

#ifdef NDEBUG
constexpr std::size_t kStates = SIZE_MAX;
#else
constexpr std::size_t kStates = 2'000;     // under the sanitizers: the larger worlds are only begun
#endif

const Plans& shipped() {
  static const Plans plans = load_plans(PLAN_MODULE_ROOT).value();
  return plans;
}

bool go_on(const explore::Outcome& so_far) { return so_far.findings.empty() && so_far.states < kStates; }

TEST(Seen, KnowsWhatWasMet) {
  explore::Seen seen;
  for (int i = 0; i < 10'000; ++i) EXPECT_TRUE(seen.insert("state " + std::to_string(i)).is_new);
  for (std::uint32_t i = 0; i < 10'000; ++i) {
    const auto met = seen.insert("state " + std::to_string(i));
    EXPECT_FALSE(met.is_new);
    EXPECT_EQ(met.number, i);
  }
  EXPECT_FALSE(seen.contains("state 10000"));
  EXPECT_EQ(seen.size(), 10'000U);
}

TEST(Names, AreGivenAgainWhenNobodyMentionsThem) {
  Names names;
  names.add_from(R"({"run": "run-2-a", "boot_id": "boot-2-b", "text": "run-9-a run-2-", "nonce": "run-2-c"})");
  EXPECT_EQ(names.free(Thing::run, 1).text(Thing::run), "run-2-b");
  EXPECT_EQ(names.free(Thing::boot, 1).text(Thing::boot), "boot-2-a");
  EXPECT_EQ(names.free(Thing::run, 0).text(Thing::run), "run-1-a");
}

TEST(Names, ChangeNothingButTheNamesOfOneMembersRuns) {
  Names names;
  names.add_from("run-1-c run-2-c run-1-a");
  std::string text = "run-1-a, run-1-c, run-2-c";
  names.in_order(Thing::run, 0).apply(text);
  EXPECT_EQ(text, "run-1-b, run-1-a, run-2-c");
}

// The next two tests compare whole worlds, which only test_exploration can finish.
#ifdef NDEBUG

// Each shows only when a run ends between two messages: an action that fails, and one that never comes.
const std::vector<Change> kMistakes{
    {"plans/cluster/grants.plan", "$last_start = $last_start + { run => $use.nonce }", "fail('armed again')"},
    {"plans/cluster/grants.plan", "_ <- state granted, armed where grantee_may_start()", "_ <- state granted where grantee_may_start()"},
};

std::set<std::string> faults_of(const Plans& plans, const Bounds& bounds, bool in_every_order, std::size_t& states) {
  const Exploration all = explore_all(plans, bounds, [](const explore::Outcome& so_far) { return so_far.states < kStates; }, {in_every_order});
  std::set<std::string> ids;
  for (const auto& finding : all.findings) ids.insert(finding.fault.id);
  states = all.states;
  return ids;
}

TEST(Exploration, FindsInOneOrderWhatItFindsInAll) {
  const Bounds bounds{.members = 2, .outages = 0, .breaks = 1, .rows = 0, .runs = 2};
  for (const Change& change : kMistakes) {
    const auto plans = load_plans(PLAN_MODULE_ROOT, {change});
    ASSERT_TRUE(plans.ok()) << plans.error().message;
    std::size_t some = 0, all = 0;
    const std::set<std::string> found = faults_of(*plans, bounds, false, some);
    EXPECT_FALSE(found.empty()) << change.instead;
    EXPECT_EQ(found, faults_of(*plans, bounds, true, all)) << change.instead;
    EXPECT_LT(some, all);
  }
}

// The same where trouble waits for messages: then one order is enough for what comes before it.
TEST(Exploration, FindsInOneOrderWhatItFindsInAllWhereTroubleIsNoSurprise) {
  const Bounds bounds{.members = 2, .outages = 0, .cuts = 1, .surprises = 0, .rows = 0, .runs = 1, .formed = 3};
  const auto plans = load_plans(PLAN_MODULE_ROOT, {{"plans/cluster/grants.plan", "(spent() or is_forgotten())", "is_forgotten()"}});
  ASSERT_TRUE(plans.ok()) << plans.error().message;
  std::size_t some = 0, all = 0;
  const std::set<std::string> found = faults_of(*plans, bounds, false, some);
  EXPECT_FALSE(found.empty());
  EXPECT_EQ(found, faults_of(*plans, bounds, true, all));
  EXPECT_LT(some, all);
}

#endif

TEST(Letters, KeepTheFirstAndTheLastOfThoseThatAreRepeated) {
  Letters letters;
  const auto letter = [&letters](const std::string& text) {
    engine::Message message;
    message.to.certname = "db2.example.com";
    message.name = "outlook";
    message.value = values::Value::string(text);
    return letters.keep({message});
  };
  Row row = 0;
  for (const char* text : {"first", "run-1-a", "run-1-b", "run-1-c", "run-1-d"}) row = letters.with(row, letter(text));
  std::vector<Letter> left;
  for (; row != 0; row = letters.rest(row)) left.push_back(letters.first(row));
  EXPECT_EQ(left, (std::vector{letter("first"), letter("run-1-a"), letter("run-1-d")}));
  // Its own runs it can tell apart.
  for (const char* text : {"run-2-a", "run-2-b", "run-2-c"}) row = letters.with(row, letter(text));
  EXPECT_EQ(letters.first(letters.rest(row)), letter("run-2-b"));
}

void expect_no_fault(const Bounds& bounds) {
  const Exploration all = explore_all(shipped(), bounds, go_on);
  EXPECT_TRUE(all.finished || all.states >= kStates) << all.states;
  EXPECT_GE(all.states, 1'000U);
  for (const auto& finding : all.findings) ADD_FAILURE() << finding.text;
}

TEST(Exploration, AClusterOfTwoForms) { expect_no_fault({.members = 2, .outages = 0, .rows = 0}); }
TEST(Exploration, AClusterOfTwoIsWholeAgainAfterAPowerCut) { expect_no_fault({.members = 2, .outages = 0, .cuts = 1, .rows = 0, .runs = 2, .formed = 1}); }
TEST(Exploration, AClusterOfTwoIsWholeAgainAfterAnOutage) { expect_no_fault({.members = 2, .outages = 1, .rows = 0, .runs = 2, .formed = 1}); }

TEST(Exploration, AClusterThatSomebodyElseFormedIsWholeAgainAfterAnOutage) {
  expect_no_fault({.members = 2, .outages = 1, .surprises = 0, .rows = 0, .runs = 1, .formed = 2});
}
TEST(Exploration, AnExcludedMemberCanReturnAndTheOtherOneContinuesWithoutIt) {
  expect_no_fault({.members = 2, .outages = 0, .exclusions = 1, .surprises = 0, .rows = 0, .runs = 1, .formed = 3});
}
TEST(Exploration, S33_TheOthersStartWithoutAnAbsentMember) {
  expect_no_fault({.members = 3, .outages = 0, .absences = 1, .surprises = 0, .rows = 0, .runs = 1, .formed = 4});
}

TEST(Exploration, S32_ARestoreEndsInAWholeCluster) {
  expect_no_fault({.members = 2, .outages = 0, .swaps = 1, .surprises = 0, .rows = 0, .runs = 2, .formed = 1});
}

std::string text_of(const std::filesystem::path& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return text.str();
}

std::vector<Mutant> mutants() { return read_mutants(text_of(PLAN_MODULE_ROOT "/native/simulator/mutants.yaml")).value(); }

// All of them take minutes: `./run-tests release` runs them. Here some that show soon.
TEST(Mutants, AreFound) {
  std::vector<Mutant> some;
  for (const Mutant& mutant : mutants()) {
    for (const char* soon : {"members are not asked to hold", "not the newest data is chosen", "a member whose data is gone is not waited for"}) {
      if (mutant.mistake == soon) some.push_back(mutant);
    }
  }
  ASSERT_EQ(some.size(), 3U);
  std::ostringstream said;
  const auto found = try_mutants(PLAN_MODULE_ROOT, some, {.states = 200}, [] { return 0.0; }, said);
  ASSERT_TRUE(found.ok()) << found.error().message;
  EXPECT_EQ(*found, 3U) << said.str();
}

// What is changed here makes no difference.
TEST(Mutants, AreNotFoundWhereNothingIsWrong) {
  const Mutant none{"nothing", {.members = 2, .outages = 0, .surprises = 0, .rows = 0, .runs = 1}, {{"plans/cluster/grants.plan", "where !starters().empty awaiting", "where ! starters().empty awaiting"}}};
  std::ostringstream said;
  EXPECT_EQ(try_mutants(PLAN_MODULE_ROOT, {none}, {.states = 200}, [] { return 0.0; }, said).value(), 0U);
  EXPECT_NE(said.str().find("0 of 1 mistakes found"), std::string::npos) << said.str();
}

TEST(Mutants, MayTakeBackMoreThanOneRepair) {
  const auto read = read_mutants(R"(- mistake: two
  world: members=2 surprises=0
  file: a.plan
  text: one
  instead: two
  also:
    - file: b.plan
      text: three
      instead: four
)");
  ASSERT_TRUE(read.ok()) << read.error().message;
  ASSERT_EQ(read->front().changes.size(), 2U);
  EXPECT_EQ(read->front().changes[1].instead, "four");
  EXPECT_FALSE(read_mutants("- mistake: two\n  world: members=2\n  file: a.plan\n  text: one\n  also:\n    - file: b.plan\n").ok());
}

// Members that are never asked to hold: after an outage of all nobody starts the cluster.
TEST(Exploration, FindsTheShortestCourseToAMistakeAndRepeatsIt) {
  const auto plans = load_plans(PLAN_MODULE_ROOT, {{"plans/host/starts.plan", "look_and_hold() -> resources_to_sync\n  }\n\n  function still_to_hold",
                                                    "look() -> resources_to_sync\n  }\n\n  function still_to_hold"}});
  ASSERT_TRUE(plans.ok()) << plans.error().message;
  const Exploration all = explore_all(*plans, {.members = 2, .outages = 1, .rows = 0, .runs = 2, .formed = 1}, go_on);
  ASSERT_EQ(all.findings.size(), 1U);
  const auto course = read_course(all.findings[0].text);
  ASSERT_TRUE(course.ok()) << course.error().message;
  EXPECT_EQ(course->moves.size(), all.findings[0].course.moves.size());
  const Replay again = replay(*plans, *course);
  ASSERT_EQ(again.faults.size(), 1U);
  EXPECT_EQ(again.faults[0].message, all.findings[0].fault.message);
  const Replay without = replay(shipped(), *course);
  EXPECT_EQ(without.done, course->moves.size());
  EXPECT_TRUE(without.faults.empty());
}

// The action only fires after ten checks of a server, a second apart.
TEST(Exploration, LetsTimePassWhileARunWaitsForItsServer) {
  const auto plans = load_plans(PLAN_MODULE_ROOT, {{"plans/host/looks.plan", "true -> long_apart", "fail('ten checks')"}});
  ASSERT_TRUE(plans.ok()) << plans.error().message;
  const Exploration all = explore_all(*plans, {.members = 2, .outages = 0, .pauses = 2, .rows = 0, .runs = 1, .formed = 3}, go_on);
  ASSERT_FALSE(all.findings.empty());
  EXPECT_NE(all.findings[0].fault.message.find("ten checks"), std::string::npos) << all.findings[0].text;
}

TEST(Exploration, FindsThatNoClusterForms) {
  const auto plans = load_plans(PLAN_MODULE_ROOT, {{"plans/cluster/grants.plan", "    $right.grant -> $nodes[$name].host.grant\n    granted -> state\n", "    granted -> state\n"}});
  ASSERT_TRUE(plans.ok()) << plans.error().message;
  const Exploration all = explore_all(*plans, {.members = 2, .outages = 1, .formed = 1}, go_on);
  ASSERT_EQ(all.findings.size(), 1U);
  EXPECT_TRUE(all.findings[0].fault.message.starts_with("no cluster forms: there is no way out")) << all.findings[0].text;
  EXPECT_EQ(replay(*plans, all.findings[0].course).faults.size(), 1U);
}

// Each led to a fault once, in a world that is too large for a test.
TEST(Course, ThoseThatWereSavedEndWell) {
  std::size_t played = 0;
  for (const auto& file : std::filesystem::directory_iterator(PLAN_TEST_DATA "/courses")) {
    const auto course = read_course(text_of(file.path()));
    ASSERT_TRUE(course.ok()) << file.path() << ": " << course.error().message;
    const Replay found = replay(shipped(), *course);
    EXPECT_EQ(found.done, course->moves.size()) << file.path();
    for (const explore::Fault& fault : found.faults) ADD_FAILURE() << file.path() << ": " << fault.message << "\n" << fault.details;
    ++played;
  }
  EXPECT_GE(played, 2U);
}

TEST(Course, SaysWhichLineIsWrong) {
  for (const char* wrong : {"begin_run db3", "boot db1", "cut db1 x", "world members=4", "begin_run db1\nworld members=2"}) {
    EXPECT_FALSE(read_course("world members=2 outages=1\n" + std::string(wrong)).ok()) << wrong;
  }
  EXPECT_EQ(read_course("# nothing\nworld members=2\n\nbegin db1").error().message, "line 4 is neither a move nor a world: begin");
}

}  // namespace
}  // namespace plan::simulator
