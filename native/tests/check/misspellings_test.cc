#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "support.h"

namespace plan::check::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

std::string strict(const std::string& text) { return "# check: strict\n" + text; }

std::string reading(const std::string& name, const std::string& type = "Hash[String, Integer]") {
  return "plan t { function f(" + type + " $all) { $all." + name + " } }";
}

std::string member(const std::string& queue) {
  return "plan m::member { input Any answers\naction a { $x <- answers\n$x -> $orchestrator." + queue + " } }\n";
}

std::string desk(const std::string& queue) {
  return "plan m::desk inherits orchestrator[M::Member] { public input Any questions\n"
         "action j { $r <- requests\n$r -> drain }\naction a { $x from $who <- questions\n$x -> $who." +
         queue + " } }";
}

TEST(Misspelling, AKeyThatIsCloseToAFunctionIsAWarning) {
  for (const char* name : {"emtpy", "emty", "emptyy", "szie"}) {
    EXPECT_THAT(findings_in(reading(name)), ElementsAre(StartsWith("P0220"))) << name;
    EXPECT_THAT(findings_in(reading(name, "Any")), ElementsAre(StartsWith("P0220"))) << name;
  }
  EXPECT_THAT(help_for(reading("emtpy")), HasSubstr("`empty`"));
  for (const char* name : {"empty", "site", "key", "value", "rack"}) {
    EXPECT_THAT(findings_in(reading(name)), IsEmpty()) << name;
  }
}

TEST(Misspelling, AStrictPlanReadsNoKeyWithADot) {
  EXPECT_THAT(findings_in(strict(reading("rack"))), ElementsAre(StartsWith("P0207")));
  EXPECT_THAT(findings_in(strict(reading("rack.row", "Any"))), ElementsAre(StartsWith("P0207")));
  EXPECT_THAT(findings_in(strict(reading("rack", "Struct[{ rack => String }]"))), IsEmpty());
  EXPECT_THAT(findings_in("# check: strictly\n" + reading("rack")), IsEmpty());
}

TEST(Misspelling, SomePlanHasTheDestinationOfAMessage) {
  EXPECT_THAT(findings_in(strict(member("questions") + desk("answers"))), IsEmpty());
  EXPECT_THAT(findings_in(member("qeustions") + desk("answrs")), ElementsAre(StartsWith("P0220"), StartsWith("P0220")));
  EXPECT_THAT(findings_in(member("wishes") + desk("replies")), IsEmpty());
  EXPECT_THAT(findings_in(strict(member("wishes") + desk("replies"))),
              ElementsAre(StartsWith("P0207"), StartsWith("P0207")));
}

TEST(Misspelling, AMemberCanBeCheckedWithoutItsOrchestrator) {
  EXPECT_THAT(findings_in(strict(member("questions"))), IsEmpty());
}

}  // namespace
}  // namespace plan::check::test
