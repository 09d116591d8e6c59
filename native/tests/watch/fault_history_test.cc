#include "watch/duties/fault_history.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

using namespace std::chrono_literals;

TEST(FaultHistory, CountsCrashesForAnHourButNeitherStopsNorFailedStarts) {
  FaultHistory history("");
  const FaultHistory::Time now{};
  for (const auto server : {Server::running, Server::stopping, Server::failed, Server::starting, Server::failed,
                            Server::running, Server::stopping, Server::stopped, Server::running, Server::failed}) {
    history.observe(server, {}, now);
  }
  EXPECT_EQ(history.observe(Server::running, {}, now + 59min).crashes, 2);
  EXPECT_EQ(history.observe(Server::running, {}, now + 61min).crashes, 0);
}

TEST(FaultHistory, IgnoresShortSpellsAtTheLimitOfConnections) {
  FaultHistory history("");
  const auto stays_full = [&](bool full, std::chrono::seconds time) {
    return history.observe(Server::running, {.connections_full = full}, FaultHistory::Time() + time).stays_full;
  };
  EXPECT_FALSE(stays_full(true, 0s) || stays_full(false, 5s) || stays_full(true, 6s) || stays_full(true, 15s));
  EXPECT_TRUE(stays_full(true, 16s));
}

TEST(FaultHistory, RemembersAcrossRestartsThatAMemberDidNotReplicate) {
  const orchestrator::TemporaryDirectory directory;
  const auto was_off = [&](const char* status, const char* value) {
    const Answer answer{.cluster_status = status, .settings = {{"wsrep_on", value}}};
    return FaultHistory(directory.path()).observe(Server::running, answer, {}).replication_was_off;
  };
  EXPECT_FALSE(was_off("Disconnected", "OFF"));
  EXPECT_TRUE(was_off("Primary", "OFF"));
  EXPECT_TRUE(was_off("Primary", "ON"));
  std::filesystem::remove(directory.file("replication-was-off"));
  EXPECT_FALSE(was_off("Primary", "ON"));
}

}  // namespace
}  // namespace plan::watch
