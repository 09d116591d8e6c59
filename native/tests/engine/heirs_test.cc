// An heir in another module keeps its behaviour and its state, whatever names its parent gains.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "fixture.h"

namespace plan::engine::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::string_view kFirstParent = R"(plan bank::account {
  input Integer deposits
  output Any statements
  Integer $balance = 0
  function fee() { 1 }
  action take { $euros <- deposits
      $balance = $balance + $euros - fee()
      $balance -> statements } })";

// It has gained every name that the heir has, and has turned `$balance` into a member of a record.
constexpr std::string_view kLaterParent = R"(plan bank::account {
  offers deposits, statements, fee()
  offers final $book, may_pay(), frozen(), take
  input Integer deposits
  output Any statements
  type Note = Integer
  Note $note = 100
  Struct[{ balance => Integer, frozen => Boolean }] $book = { balance => 5, frozen => false }
  former Integer $balance is $book.balance
  former Integer $doubled from $book.balance * 2
  queue Integer later { entries => 7 }
  function fee() { 1 }
  function may_pay() { true }
  function label() { $note }
  function frozen() { $book + { frozen => true } }
  action write { $x <- later after 1d
      $x -> statements }
  action take {
    $euros <- deposits where may_pay()
    $book = $book + { balance => $book.balance + $euros - fee() }
    $note = label() + 1
    $book.balance -> statements } })";

constexpr std::string_view kHeir = R"(
plan t inherits bank::account {
  input String notes
  output String written
  type Note = String
  Note $note = ''
  queue String later
  function fee() { 2 }
  function may_pay() { false }
  function label() { "note ${note}" }
  action remember { $text <- notes
      $note = $text
      $text -> later }
  action write { $x <- later after 1h
      "${label()} ${x} ${may_pay()}" -> written } })";

std::string joined(std::string_view parent, std::string_view heir) { return std::string(parent) + std::string(heir); }

TEST(Heirs, C1_EachKeepsItsOwnMembersAndOnlyWhatIsOfferedIsOverridden) {
  Actor actor(joined(kLaterParent, kHeir));
  actor.send("notes", R"("a")");
  actor.send("deposits", "10");
  actor.step(Tick{}, 3'600'000);
  EXPECT_EQ(actor.queue("statements"), "[13]");
  EXPECT_EQ(actor.queue("written"), R"(["note a a false"])");
  EXPECT_EQ(actor.variable("note"), R"("a")");
  EXPECT_EQ(actor.variable("bank::note"), "101");
  EXPECT_EQ(actor.queue("bank::later"), "[7]");
}

TEST(Heirs, C2_WhatTheHeirStoredStaysItsOwnWhenTheParentGainsTheName) {
  Actor actor(joined(kFirstParent, kHeir));
  actor.send("notes", R"("a")");
  const Bundle later = bundle_of(joined(kLaterParent, kHeir));
  actor.reload(&later);
  actor.send("deposits", "10");
  actor.reload();
  EXPECT_EQ(actor.variable("note"), R"("a")");
  EXPECT_EQ(actor.queue("later"), R"(["a"])");
  EXPECT_EQ(actor.variable("bank::note"), "101");
  EXPECT_EQ(actor.queue("bank::later"), "[7]");
  EXPECT_THAT(actor.letters(), IsEmpty());
}

TEST(Heirs, WhatTheParentStoredStaysItsOwnWhenTheHeirGainsTheName) {
  Actor actor(joined(kLaterParent, "plan t inherits bank::account { }"));
  actor.send("deposits", "10");
  const Bundle later = bundle_of(joined(kLaterParent, "plan t inherits bank::account { Integer $note = 0 }"));
  actor.reload(&later);
  EXPECT_EQ(actor.variable("note"), "0");
  EXPECT_EQ(actor.variable("bank::note"), "101");
}

TEST(Heirs, C2_FormerVariablesFollowTheRecordAndCanSetIt) {
  Actor actor(joined(kLaterParent, R"(plan t inherits bank::account { input Integer corrections
    action correct { $euros <- corrections
      $balance = $balance + $euros }
    action warn { when $doubled > 15
      "${doubled}" -> statements } })"));
  actor.start();
  EXPECT_EQ(actor.queue("statements"), "[]");
  actor.send("corrections", "3");
  EXPECT_EQ(actor.variable("book"), R"({"balance":8,"frozen":false})");
  EXPECT_EQ(actor.queue("statements"), R"(["16"])");
  EXPECT_EQ(actor.engine().former_variables(), (boost::json::object{{"balance", 8}, {"doubled", 16}}));
}

TEST(Heirs, ALocalMayHaveTheNameOfAnOfferedVariable) {
  Actor actor(joined(kLaterParent, R"(plan t inherits bank::account { input Any a, b
    action bind { $book <- a
      $book -> statements }
    action assign { $x <- b
      $book = { balance => $x, frozen => true }
      $doubled = [$book].map |$doubled| { $doubled['balance'] }
      $doubled -> statements } })"));
  actor.send("a", "1");
  actor.send("b", "2");
  EXPECT_EQ(actor.queue("statements"), "[1,[2]]");
  EXPECT_EQ(actor.variable("book"), R"({"balance":5,"frozen":false})");
}

TEST(Heirs, AnHeirThatKnowsAFinalVariableSetsIt) {
  const auto book_after = [](const std::string& members) {
    Actor actor(joined(kLaterParent, "plan t inherits bank::account { " + members + " }"));
    actor.start();
    return actor.variable("book");
  };
  const std::string frozen = R"({"balance":5,"frozen":true})";
  EXPECT_EQ(book_after("action a { $book = { balance => 5, frozen => true } }"), frozen);
  EXPECT_EQ(book_after("action a { $book = frozen()\n$book = frozen()\n$book -> statements }"), frozen);
  EXPECT_EQ(book_after("function mine() { frozen() } action a { $book = mine()\n$book -> statements }"), frozen);
  EXPECT_EQ(book_after("function next_book() { $book + { frozen => true } }"
                       "action a { $next = next_book()\n$book = $next\n$book -> statements }"),
            frozen);
}

TEST(Heirs, AnActionWithTheNameOfAFinalOneGetsNoneOfItsTokens) {
  Actor actor(joined(kLaterParent, R"(plan t inherits bank::account {
    action take { $euros <- deposits
      "took ${euros}" -> statements } })"));
  actor.send("deposits", "2");
  actor.send("deposits", "2");
  EXPECT_EQ(actor.queue("statements"), "[6,7]");
}

TEST(Heirs, AVariableOfAnHeirDoesNotCaptureALocalOfItsParent) {
  Actor actor(R"(plan base { output Integer sums
      action add { $sum = 1 + 2
      $sum -> sums } }
    plan t inherits base { Integer $sum = 0 action show { $sum -> sums } })");
  actor.start();
  EXPECT_EQ(actor.queue("sums"), "[3,0]");
}

TEST(Heirs, AnExtendedRecordIsStoredWithAllMembers) {
  Actor actor(R"(plan m::base { offers Node, $node type Node = Struct[{ role => Integer }] Node $node = { role => 1 } }
    plan t inherits m::base { extend Node with Struct[{ rack => Optional[String] }] input Any racks
      action place { $rack <- racks
      $node = $node + { rack => $rack } } })");
  actor.send("racks", R"("r1")");
  actor.reload();
  actor.send("racks", "2");
  EXPECT_EQ(actor.variable("node"), R"({"role":1,"rack":"r1"})");
  EXPECT_THAT(actor.letters(), ElementsAre(HasSubstr("rack")));
}

// Both modules have a parameter `$rate`, and inputs `offers_in` and `replies`.
constexpr std::string_view kNamesakes = R"(
plan bank::client { offers log, $cluster
  public String $cluster = 'x'
  public Integer $rate = 1
  input Integer offers_in
  output Any log
  action join { orchestrate(self) }
  action reply { $n <- offers_in
    $n + 10 -> $orchestrator.replies } }
plan bank::desk inherits orchestrator[Bank::Client] { offers log, clients
  public input Integer replies
  output Any log
  queue Bank::Client clients
  action greet { [_, $value] <- requests
    $value.rate -> $value.offers_in
    $value -> clients }
  action note { $n from $who <- replies
    $rate <- $who.rate
    "bank ${n} ${rate}" -> log } }
plan site::client inherits bank::client {
  public Integer $rate = 2
  input Integer offers_in
  action reply { $n <- offers_in
    $n + 20 -> $orchestrator.replies } }
plan site::desk inherits bank::desk {
  public input Integer replies
  action greet { $value <- clients
    $value.rate -> $value.offers_in }
  action note { $n from $who <- replies
    $rate <- $who.rate
    "site ${n} ${rate}" -> log } })";

TEST(Heirs, MessagesAndReferencesMeanTheMembersOfTheirOwnModule) {
  Actor desk(bundle_of(kNamesakes, "site::desk"), "Desk[x]", "{}", "puppet");
  Actor client(bundle_of(kNamesakes, "site::client"), "Client[x]", R"({"rate": 4, "bank::rate": 3})");
  std::vector<Message> messages = client.start().messages;
  for (std::size_t i = 0; i < messages.size(); ++i) {
    Actor& receiver = messages[i].to.certname == "db1" ? client : desk;
    for (Message& one : receiver.step(Received{messages[i]}).messages) messages.push_back(std::move(one));
    receiver.reload();
  }
  EXPECT_EQ(desk.queue("log"), R"(["bank 13 3","site 24 4"])");
  EXPECT_THAT(desk.letters(), IsEmpty());
  EXPECT_THAT(client.letters(), IsEmpty());
}

TEST(Heirs, AParentCanConsultTheNamesakeOfAFinalFunction) {
  const auto answer = [](const std::string& members) {
    Actor actor(R"(plan bank::account { offers final limit()
      output Any answers
      function limit(Integer $age) { $age * 10 }
      function limit_of_heir(Integer $_age) >> Any { 'none' }
      action ask { [limit(2), limit_of_heir(2)] -> answers } }
      plan t inherits bank::account { )" +
                members + " }");
    actor.start();
    return actor.queue("answers");
  };
  EXPECT_EQ(answer("function limit(Integer $years) { $years }"), "[[20,2]]");
  EXPECT_EQ(answer("function limit($years) { $years }"), "[[20,2]]");
  for (const char* other :
       {"", "function limit() { 1 }", "function limit(String $s) { $s }", "function limit_of_heir($n) { $n }"}) {
    EXPECT_EQ(answer(other), R"([[20,"none"]])") << other;
  }
}

TEST(ToStruct, KeepsTheKnownMembersAndRefusesWrongOnes) {
  Actor actor(R"(plan t { type Disk = Struct[{ size => Integer, label => Optional[String] }]
    input Any found
    output Disk disks
    action read { $data <- found
      to_struct(Disk, $data) -> disks } })");
  actor.send("found", R"({"size": 1, "colour": "red"})");
  actor.send("found", R"({"size": "large"})");
  actor.send("found", R"({"label": "a"})");
  EXPECT_EQ(actor.queue("disks"), R"([{"size":1}])");
  EXPECT_THAT(actor.letters(), ElementsAre(HasSubstr("member 'size'"), HasSubstr("member 'size'")));
}

}  // namespace
}  // namespace plan::engine::test
