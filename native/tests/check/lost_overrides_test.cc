// An heir that was written for a version of its parent with more offered names.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "support.h"

namespace plan::check::test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// The heir's members begin in line 2.
std::string shop_heir(std::string_view members, std::string_view other_plans = "") {
  return "plan site::shop inherits store::shop {\n" + std::string(members) + " }\n" + std::string(other_plans) + R"(
plan store::shop {
  offers orders, price()
  offers final is_open()
  input Integer orders
  Integer $limit = 9
  function price() { 1 }
  function is_open() { is_open_of_heir() }
  function is_open_of_heir() { true }
  function may_sell(Integer $count) { $count < $limit }
  action sell {
    $count <- orders where is_open() and may_sell($count)
    $count * price() -> drain }
  action greet {
    $event <- events
    $event -> drain } })";
}

TEST(LostOverrides, AnUncalledFunctionWithAPrivateNameIsAnError) {
  const std::string text = shop_heir("function may_sell(Integer $_count) { false }");
  EXPECT_THAT(errors_in(text), ElementsAre("P0221 2:10"));
  EXPECT_THAT(message_for(text), HasSubstr("`may_sell()` overrides nothing: that of plan 'store::shop' is private"));
  EXPECT_THAT(help_for(text), AllOf(HasSubstr("delete it"), HasSubstr("planctl names --plan store::shop")));
}

TEST(LostOverrides, AnUncalledFunctionWithADeletedNameGetsAWarning) {
  const std::string text = shop_heir("function discount() { 0 }");
  EXPECT_THAT(findings_in(text), ElementsAre("P0222 2:10"));
  EXPECT_THAT(errors_in(text), IsEmpty());
}

TEST(LostOverrides, ACalledFunctionWithAPrivateNameMayBeAHelper) {
  const std::string caller = "\nfunction price() { if may_sell(1) { 2 } }";
  EXPECT_THAT(findings_in(shop_heir("function may_sell($_count) { false }" + caller)), ElementsAre("P0219 2:10"));
  EXPECT_THAT(findings_in(shop_heir("function may_sell() { false }\nfunction price() { may_sell() }")), IsEmpty());
}

TEST(LostOverrides, WhatTheParentOrTheOrchestratorCallsIsInUse) {
  EXPECT_THAT(findings_in(shop_heir(R"(
    function price() { 2.twice }
    function twice(Integer $number) { $number * 2 }
    function is_open() { false }
    function overview(Hash $_heard) { {} }
    function summarize_watchers(Hash $_heard) { undef }
    function veto_operator_input($_input, $_value, $_heard) { undef }
    function comment_on_operator_input($_input, $_value, $_heard) { undef })")),
              IsEmpty());
}

TEST(LostOverrides, AFunctionMayBeMeantForLaterHeirs) {
  const char* helper = "function tax() { 2 }";
  EXPECT_THAT(findings_in(shop_heir(helper, "plan site::kiosk inherits site::shop { function price() { tax() } }")),
              IsEmpty());
  EXPECT_THAT(findings_in(shop_heir(std::string("shares tax()\n") + helper)), IsEmpty());
}

TEST(LostOverrides, ACallInAnUnrelatedHeirDoesNotCount) {
  const char* other = "plan site::kiosk inherits store::shop { function tax() { 2 } function price() { tax() } }";
  EXPECT_THAT(findings_in(shop_heir("function tax() { 2 }", other)), ElementsAre("P0222 2:10"));
}

TEST(LostOverrides, AnActionThatCompetesWithItsPrivateNamesakeIsAnError) {
  const std::string text = shop_heir("action sell { $count <- orders where $count < 3\n$count -> drain }");
  EXPECT_THAT(errors_in(text), ElementsAre("P0221 2:8"));
}

TEST(LostOverrides, AnotherActionWithAPrivateNameGetsAWarning) {
  EXPECT_THAT(findings_in(shop_heir("action sell { when $title == 'never'\n1 -> drain }")), ElementsAre("P0219 2:8"));
  EXPECT_THAT(errors_in(shop_heir("action greet { $event <- events\n$event -> drain }")), IsEmpty());
}

TEST(LostOverrides, AnActionForTheHeirsOwnQueueIsNoOverride) {
  EXPECT_THAT(findings_in(shop_heir("input Any gifts\naction sell { $gift <- gifts\n$gift -> drain }")), IsEmpty());
}

TEST(LostOverrides, TheParentsUseOfAPrivateVariableIsNoUseOfTheHeirs) {
  EXPECT_THAT(findings_in(shop_heir("Integer $limit = 3")), ElementsAre("P0210 2:9"));
}

}  // namespace
}  // namespace plan::check::test
