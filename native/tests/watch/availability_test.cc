#include "watch/duties/availability.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

std::optional<Seen> member(const char* status, const char* state, bool read_only = false, Sql sql = Sql::ok) {
  return Seen{.server = Server::running,
              .answer = {.sql = sql, .cluster_status = status, .local_state = state, .read_only = read_only},
              .agent = AgentState::idle, .boot_id = "", .invocation = ""};
}

bool available(const std::optional<Seen>& seen, AvailabilityRules rules = {}) { return availability({seen}, rules).available; }
Fitness writer_fitness(const Seen& seen, AvailabilityRules rules, bool drained) { return assess(seen, {rules, false, drained}).writer; }

TEST(Availability, IsForSyncedMembersOfThePrimaryComponent) {
  EXPECT_TRUE(available(member("Primary", "Synced")));
  EXPECT_FALSE(available(member("non-Primary", "Synced")));
  EXPECT_FALSE(available(member("Primary", "Joined")));
  EXPECT_FALSE(available(member("Disconnected", "Initialized")));
}

TEST(Availability, OfADonorIsAnOption) {
  EXPECT_FALSE(available(member("Primary", "Donor/Desynced")));
  EXPECT_TRUE(available(member("Primary", "Donor/Desynced"), {.when_donor = true}));
  EXPECT_FALSE(available(member("non-Primary", "Donor/Desynced"), {.when_donor = true}));
}

TEST(Availability, SaysWhetherADonorHasOnlyJustBecomeOne) {
  auto seen = member("Primary", "Donor/Desynced");
  seen->replication = Replication{.desynced_seconds = 14};
  EXPECT_FALSE(available(seen));
  EXPECT_EQ(availability({seen}, {}).text, "Galera cluster node is not synced. It has just become a donor.");
  seen->answer.rejects_queries = true;
  EXPECT_EQ(availability({seen}, {}).text, "Galera cluster node rejects queries.");
  seen->replication = Replication{.desynced_seconds = 15};
  EXPECT_EQ(availability({seen}, {}).text, "Galera cluster node is not synced.");
}

TEST(WriterFitness, NeedsAServerWhoseWritesReplicate) {
  Seen seen = *member("Primary", "Synced");
  EXPECT_EQ(writer_fitness(seen, {}, false), Fitness::fit);
  EXPECT_EQ(writer_fitness(seen, {}, true), Fitness::leaving);
  seen.answer.settings["wsrep_on"] = "OFF";
  EXPECT_EQ(writer_fitness(seen, {}, false), Fitness::unfit);
  EXPECT_EQ(writer_fitness(*member("Primary", "Synced", true), {}, false), Fitness::unfit);
  EXPECT_EQ(writer_fitness(*member("non-Primary", "Synced"), {}, true), Fitness::unfit);
}

TEST(WriterFitness, OutlastsAShortTransferAndAFullServer) {
  Seen seen = *member("Primary", "Donor/Desynced");
  seen.replication = Replication{.desynced_seconds = 14};
  EXPECT_EQ(writer_fitness(seen, {}, false), Fitness::busy);
  seen.replication = Replication{.desynced_seconds = 15};
  EXPECT_EQ(writer_fitness(seen, {}, false), Fitness::desynced);
  EXPECT_EQ(writer_fitness(seen, {.when_donor = true}, false), Fitness::busy);
  seen.writes_stalled = true;
  EXPECT_EQ(writer_fitness(seen, {.when_donor = true}, false), Fitness::unfit);
  seen.answer = {.sql = Sql::silent, .connections_full = true};
  EXPECT_EQ(writer_fitness(seen, {}, false), Fitness::busy);
}

TEST(Availability, OfAReadOnlyServerIsAnOption) {
  EXPECT_TRUE(available(member("Primary", "Synced", true)));
  EXPECT_FALSE(available(member("Primary", "Synced", true), {.when_read_only = false}));
  EXPECT_TRUE(available(member("Primary", "Synced", false), {.when_read_only = false}));
  auto unknown = member("Primary", "Synced");
  unknown->answer.read_only.reset();
  EXPECT_FALSE(available(unknown, {.when_read_only = false}));
}

TEST(Availability, EndsWhenANewClientWouldBeRefused) {
  for (const auto refusal : {&Answer::rejects_queries, &Answer::connections_full}) {
    auto seen = member("Primary", "Synced");
    seen->answer.*refusal = true;
    EXPECT_FALSE(available(seen));
  }
}

TEST(Availability, EndsWithLagOnlyIfItsCauseIsLocal) {
  auto seen = member("Primary", "Synced");
  seen->replication = Replication{.lag_seconds = 600};
  EXPECT_TRUE(available(seen));   // a schema change, on all members
  seen->full_disk = "/srv/binlog";
  EXPECT_FALSE(available(seen));
  seen->replication = Replication{};
  EXPECT_TRUE(available(seen));   // it still serves current rows
  auto locked = member("Primary", "Donor/Desynced");
  locked->replication = Replication{.lag_seconds = 59};
  EXPECT_TRUE(available(locked, {.when_donor = true}));
  locked->replication = Replication{.lag_seconds = 60};
  EXPECT_FALSE(available(locked, {.when_donor = true}));
}

TEST(Availability, EndsWithADrainOfThisStartOfTheServer) {
  auto seen = member("Primary", "Synced");
  EXPECT_TRUE(availability({seen}, {}, "").available);
  seen->invocation = "a1";
  EXPECT_TRUE(availability({seen}, {}, "b2").available);
  const Availability drained = availability({seen}, {}, "a1");
  EXPECT_FALSE(drained.available);
  EXPECT_EQ(drained.text, "Galera cluster node is draining.");
}

TEST(Availability, ReportsAFailureInsteadOfADrain) {
  auto seen = member("non-Primary", "Initialized");
  seen->invocation = "a1";
  EXPECT_EQ(availability({seen}, {}, "a1").text, "Galera cluster node is not synced.");
  EXPECT_EQ(availability({std::nullopt}, {}, "a1").text, "Cannot check whether this node is synced.");
}

TEST(Availability, OutlastsAWatcherThatCannotCheck) {
  EXPECT_TRUE(available(std::nullopt));
  EXPECT_TRUE(available(member("", "", false, Sql::denied)));
  EXPECT_EQ(writer_fitness(*member("", "", false, Sql::denied), {}, false), Fitness::unknown);
}

TEST(ReaderAccess, OutlastsTheLockOfADump) {
  auto seen = member("Primary", "Donor/Desynced");
  seen->replication = Replication{.lag_seconds = 600, .desynced_seconds = 600};
  EXPECT_EQ(assess(*seen, {}).readers, Readers::keep);
  seen->answer.cluster_status = "non-Primary";
  EXPECT_EQ(assess(*seen, {}).readers, Readers::closed);
}

TEST(Availability, NeedsAServerThatAnswers) {
  EXPECT_FALSE(available(member("Primary", "Synced", false, Sql::silent)));
  EXPECT_FALSE(availability({}, {}).available);
}

TEST(Availability, OfTwoServersNeedsBoth) {
  EXPECT_TRUE(availability({member("Primary", "Synced"), member("Primary", "Synced")}, {}).available);
  EXPECT_FALSE(availability({member("Primary", "Synced"), member("Primary", "Joined")}, {}).available);
}

}  // namespace
}  // namespace plan::watch
