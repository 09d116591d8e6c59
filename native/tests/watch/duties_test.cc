#include "watch/duties/duties.h"

#include <fstream>
#include <functional>
#include <iterator>

#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

namespace plan::watch {
namespace {

struct Situation {
  Situation() {
    seen.answer = {.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .read_only = false};
  }

  void find(const std::string& table) { seen.work["findings"] = boost::json::parse(R"({"tables":[)" + table + "]}"); }

  [[nodiscard]] std::string level(const std::string& duty) const {
    const auto limits = assess(seen, circumstances).report.limits;
    return limits.contains(duty) ? limits.at(duty).level : "yes";
  }

  Seen seen;
  Circumstances circumstances;
};

using Fault = std::function<void(Situation&)>;

std::map<std::string, Fault> faults() {
  return {
      {"accounts_lost", [](auto& it) { it.seen.probed.accounts_lost = true; }},
      {"clients_refused", [](auto& it) { it.seen.probed.client.verdict = Verdict::refused; }},
      {"comparison_due", [](auto& it) { it.seen.history.replication_was_off = true; }},
      {"comparison_failed", [](auto& it) { it.find(R"({"replicated":true})"); }},
      {"connections_full", [](auto& it) { it.seen.answer.connections_full = it.seen.history.stays_full = true; }},
      {"disk_full", [](auto& it) { it.seen.full_disk = "/var/lib/mysql"; }},
      {"disk_slow", [](auto& it) { it.seen.slow_disk = true; }},
      {"member_desynced", [](auto& it) { it.seen.replication = Replication{.desynced_seconds = 300}; }},
      {"member_disabled", [](auto& it) { it.circumstances.disabled = true; }},
      {"own_rows", [](auto& it) { it.seen.verdicts["own_rows"] = true; }},
      {"queries_rejected", [](auto& it) { it.seen.answer.rejects_queries = true; }},
      {"read_only", [](auto& it) { it.seen.answer.read_only = true; }},
      {"replication_off", [](auto& it) { it.seen.answer.settings["wsrep_on"] = "OFF"; }},
      {"unreplicated_tables", [](auto& it) { it.seen.verdicts["unreplicated_tables"] = true; }},
  };
}

template <class... Faults>
Situation with_faults(const Faults&... some) {
  Situation situation;
  (some(situation), ...);
  return situation;
}

TEST(Duties, OfEachFaultAreThoseInTheManual) {
  std::string table = "| --- |\n";
  for (const auto& [code, fault] : faults()) {
    table += "| `" + code + "` |";
    for (const char* duty : {"writer", "readers", "donor", "backup"}) {
      table += " " + with_faults(fault).level(duty) + " |";
    }
    table += "\n";
  }
  std::ifstream file("docs/duties.md");
  const std::string page{std::istreambuf_iterator<char>(file), {}};
  EXPECT_NE(page.find(table + "\n"), std::string::npos) << table;
}

TEST(Duties, OfTwoFaultsAreTheWorseOnes) {
  const std::map<std::string, int> rank{{"no", 0}, {"last", 1}, {"yes", 2}};
  for (const auto& [first, one] : faults()) {
    for (const auto& [second, other] : faults()) {
      for (const char* duty : {"writer", "readers", "donor", "backup"}) {
        EXPECT_EQ(rank.at(with_faults(one, other).level(duty)),
                  std::min(rank.at(with_faults(one).level(duty)), rank.at(with_faults(other).level(duty))))
            << duty << " with " << first << " and " << second;
      }
    }
  }
}

TEST(Duties, StayWithFindingsThatDoNotSingleTheMemberOut) {
  Situation it;
  it.find(R"({"replicated":false}, {"everywhere":true})");
  EXPECT_EQ(it.level("donor"), "yes");
  it.find("{}");
  it.seen.verdicts["comparison_failed"] = false;
  EXPECT_EQ(it.level("donor"), "yes");
}

TEST(Duties, S38_KeepAMemberThatDiffersAsTheLastWriter) {
  Situation it;
  it.seen.verdicts = {{"differs_from_writer", true}, {"better_member_serves", true}};
  EXPECT_EQ(assess(it.seen, it.circumstances).cause, "other_rows");
  EXPECT_EQ(assess(it.seen, it.circumstances).readers, Readers::closed);
  EXPECT_EQ(assess(it.seen, it.circumstances).writer, Fitness::doubted);
  it.seen.verdicts["failed_ddl"] = true;
  EXPECT_EQ(assess(it.seen, it.circumstances).writer, Fitness::damaged);
  it.seen.writer.role = "writer";
  EXPECT_EQ(assess(it.seen, it.circumstances).cause, "available");
  EXPECT_EQ(assess(it.seen, it.circumstances).readers, Readers::last);
}

TEST(Duties, FollowTheRecordOfADifferenceWithoutTheOrchestrator) {
  Situation it;
  it.seen.work["differences"] = boost::json::parse(R"({"differences":[{}],"failed":false})");
  EXPECT_EQ(it.level("writer") + it.level("readers"), "lastlast");
  it.seen.writer.role = "writer";
  EXPECT_TRUE(assess(it.seen, it.circumstances).report.limits.empty());
}

TEST(Duties, PutAMemberThatHasJustFailedAnAlterBehindOneInDoubt) {
  Situation it;
  it.seen.probed.failed_alter = true;
  EXPECT_LT(assess(it.seen, it.circumstances).writer, Fitness::doubted);
  EXPECT_TRUE(assess(it.seen, it.circumstances).report.limits.empty());
}

TEST(Duties, AreInDoubtAfterAMigrationExceptOnTheWriter) {
  Situation it;
  it.seen.history.has_unverified_tables = true;
  EXPECT_EQ(it.level("readers"), "last");
  it.seen.verdicts["unverified_tables"] = false;
  EXPECT_EQ(it.level("readers"), "yes");
}

TEST(Duties, AreNotReportedForStatesThatPass) {
  Situation it;
  it.seen.answer.local_state = "Donor/Desynced";
  it.seen.answer.connections_full = it.circumstances.drained = it.circumstances.rules.reserve_writer = true;
  EXPECT_TRUE(assess(it.seen, it.circumstances).report.limits.empty());
  EXPECT_TRUE(assess(Seen(), {}).report.limits.empty());
}

TEST(Duties, StayWithADonorThatServesAlone) {
  Situation it;
  it.seen.answer.local_state = "Donor/Desynced";
  EXPECT_NE(assess(it.seen, it.circumstances).refusal, "");
  it.seen.verdicts["serves_alone"] = true;
  EXPECT_EQ(assess(it.seen, it.circumstances).refusal, "");
  EXPECT_EQ(assess(it.seen, it.circumstances).readers, Readers::open);
}

TEST(Duties, OfTheWriterStayWithADonorThatTakesWrites) {
  Situation it;
  it.seen.answer.local_state = "Donor/Desynced";
  it.seen.replication = Replication{.desynced_seconds = 60};
  EXPECT_EQ(assess(it.seen, it.circumstances).writer, Fitness::desynced);
  it.seen.donates_online = true;
  EXPECT_EQ(assess(it.seen, it.circumstances).writer, Fitness::busy);
  EXPECT_NE(assess(it.seen, it.circumstances).refusal, "");
}

TEST(Duties, StayOnOneLineOfTheHealthPort) {
  Situation it = with_faults(faults().at("read_only"), faults().at("disk_full"));
  it.seen.answer.node_name = "db1\r\n";
  it.seen.duties = assess(it.seen, {}).report;
  EXPECT_EQ(duty_header(it.seen),
            "member=db1?? writer=no readers=yes donor=last backup=last codes=disk_full,read_only");
}

}  // namespace
}  // namespace plan::watch
