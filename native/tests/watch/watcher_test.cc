#include "watch/watcher.h"

#include <filesystem>
#include <fstream>
#include <thread>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"
#include "tests/watch/fake_orchestrator.h"
#include "tests/watch/fake_systemd.h"

namespace plan::watch {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;

class WatcherTest : public testing::Test {
 protected:
  using Clock = std::chrono::steady_clock;

  WatcherTest() { std::ofstream(settings_.released) << ""; }

  std::unique_ptr<Watcher> watcher(bool daemon_can_wait = false) {
    Card card = orchestrator_.card();
    card.agent = {.command = {"/usr/bin/puppet", "agent"}, .run_lock = directory_.file("run"), .disabled_lock = disabled_};
    card.agent.daemon_can_wait = daemon_can_wait;
    card.agent.catalog = catalog_;
    card.agent.last_run = directory_.file("last_run.json");
    return std::make_unique<Watcher>(card, "member", settings_);
  }
  // The calls until one says this; returns its time.
  Clock::time_point await(const std::string& field, const std::string& value) {
    for (int i = 0; i < 20; ++i) {
      const auto call = orchestrator_.next_call();
      if (call.body.empty()) break;
      if (call.body.at("seen").at(field).as_string() == value) return call.at;
    }
    ADD_FAILURE() << field << " never was " << value;
    return {};
  }

  orchestrator::TemporaryDirectory directory_;
  std::string disabled_ = directory_.file("disabled");
  std::string catalog_;
  WatcherSettings settings_{.released = directory_.file("released"), .runs = directory_.path(),
                            .components = directory_.file("components.json"), .status = directory_.file("status"),
                            .unreachable = directory_.file("unreachable")};
  FakeOrchestrator orchestrator_;
  FakeSystemd systemd_;
};

TEST_F(WatcherTest, TellsAtOnceThatTheServerFailed) {
  systemd_.set({.active_state = "activating", .ran = true});
  const auto watching = watcher();
  await("server", "starting");
  const auto failure = Clock::now();
  systemd_.set({.active_state = "failed", .result = "signal", .ran = true});
  EXPECT_LT(await("server", "failed") - failure, std::chrono::seconds(4));   // systemd would be asked after five
}

TEST_F(WatcherTest, ReportsRecordedComponentsWhileTheServerIsStopped) {
  const ComponentRecords records{{.component = {"uuid", 3, 7, {"db1"}}, .to = 9, .since = 1, .invocation = "a"}};
  ASSERT_TRUE(write_components(settings_.components, records).ok());
  const auto watching = watcher();
  const auto call = orchestrator_.next_call();
  EXPECT_EQ(call.body.at("details").at("components"), to_json(records));
}

TEST_F(WatcherTest, ReportsAChangedStatusFileWithoutWaitingForItsNextCall) {
  const auto watching = watcher();
  EXPECT_EQ(orchestrator_.next_call().body.at("work"), boost::json::object());
  std::filesystem::create_directory(settings_.status);
  std::ofstream(settings_.status + "/job.json") << R"({"progress": "half"})";
  const auto written = Clock::now();
  auto call = orchestrator_.next_call();
  while (!call.body.empty() && call.body.at("work").as_object().empty() && call.at < written + seconds(4)) {
    call = orchestrator_.next_call();
  }
  EXPECT_EQ(call.body.at("work").at("job").at("progress"), "half");
  EXPECT_LT(call.at - written, seconds(4));
}

TEST_F(WatcherTest, StartsOneAgentRunWhenAskedForIt) {
  const auto watching = watcher();
  await("agent", "idle");
  orchestrator_.ask_for_run("the server failed");
  await("agent", "running");
  const auto started = systemd_.started();
  ASSERT_EQ(started.size(), 1U);
  EXPECT_THAT(started[0].command, ElementsAre("/usr/bin/puppet", "agent", "--use_cached_catalog"));
  systemd_.end_of(started[0].unit);
  await("agent", "idle");
  orchestrator_.next_call();   // a word later nothing has begun: the run did not help
  EXPECT_EQ(systemd_.started().size(), 1U);
}

TEST_F(WatcherTest, EndsItsBackOffOnceWhenAnUnreachableMemberAnswers) {
  const std::string url = orchestrator_.card().orchestrator;   // its port stands in for that of Galera
  orchestrator_.ask_for_run("it may start the cluster");
  const auto watching = watcher();
  await("agent", "running");
  std::ofstream(settings_.unreachable) << "run-1 " << url.substr(url.rfind(':') + 1) << " localhost\n";
  systemd_.end_of(systemd_.started().back().unit);
  const auto ended = await("agent", "idle");
  EXPECT_LT(await("agent", "running") - ended, seconds(15));
  systemd_.end_of(systemd_.started().back().unit);
  for (int i = 0; i < 3; ++i) await("agent", "idle");
  EXPECT_EQ(systemd_.started().size(), 2U);
}

TEST_F(WatcherTest, StartsARunOnlyWhenItsCatalogIsStored) {
  catalog_ = directory_.file("catalog.json");
  orchestrator_.ask_for_run("the server failed");
  const auto watching = watcher();
  for (int i = 0; i < 3; ++i) await("agent", "idle");
  EXPECT_TRUE(systemd_.started().empty());
  std::ofstream(catalog_) << "{}";
  await("agent", "running");
  EXPECT_THAT(systemd_.started().at(0).command, ElementsAre("/usr/bin/puppet", "agent"));
}

TEST_F(WatcherTest, ReportsWhyTheLastRunCouldNotHelp) {
  std::ofstream(directory_.file("last_run.json")) << R"({"noop": true, "failed": "File[/etc/\u001bmotd]"})";
  const auto watching = watcher();
  const auto seen = orchestrator_.next_call().body.at("seen");
  EXPECT_EQ(seen.at("noop"), true);
  EXPECT_EQ(seen.at("failed_resource"), "File[/etc/?motd]");
}

TEST_F(WatcherTest, DelaysAManagedDaemonOnlyWhileItCouldTakeTheLock) {
  orchestrator_.ask_for_run("no member is Primary");
  const auto watching = watcher();
  await("agent", "running");
  EXPECT_TRUE(watching->delays_daemon());
  std::ofstream(disabled_) << "{}";
  EXPECT_FALSE(watching->delays_daemon());
}

TEST_F(WatcherTest, DelaysAnyOtherDaemonUntilItsRunEnds) {
  orchestrator_.ask_for_run("no member is Primary");
  const auto watching = watcher(true);
  await("agent", "running");
  std::ofstream(disabled_) << "{}";
  EXPECT_TRUE(watching->delays_daemon());
  systemd_.end_of(systemd_.started().at(0).unit);
  await("agent", "disabled");
  EXPECT_FALSE(watching->delays_daemon());
}

TEST_F(WatcherTest, StartsTheNextRunAtOnceOnlyIfTheServerServedMeanwhile) {
  const auto watching = watcher();
  const auto run_for_a_server_that_is = [&](const std::string& state, const std::string& reported) {
    orchestrator_.ask_for_run("the server failed");
    await("agent", "running");
    systemd_.set({.active_state = state, .ran = true});
    await("server", reported);
    orchestrator_.ask_for_run("");
    systemd_.end_of(systemd_.started().back().unit);
    await("agent", "idle");
    orchestrator_.next_call();
    orchestrator_.ask_for_run("the server failed");
  };
  run_for_a_server_that_is("active", "running");
  run_for_a_server_that_is("activating", "starting");
  for (int i = 0; i < 3; ++i) await("agent", "idle");
  EXPECT_EQ(systemd_.started().size(), 2U);
}

TEST_F(WatcherTest, DoesNotBeginAnewWhenItIsStartedAgain) {
  auto watching = watcher();
  orchestrator_.ask_for_run("the server failed");
  await("agent", "running");
  watching.reset();
  systemd_.end_of(systemd_.started()[0].unit);
  testing::internal::CaptureStderr();
  watching = watcher();
  for (int i = 0; i < 3; ++i) await("agent", "idle");
  watching.reset();
  EXPECT_THAT(testing::internal::GetCapturedStderr(), testing::HasSubstr("delayed because of recent runs"));
  EXPECT_EQ(systemd_.started().size(), 1U);
}

TEST_F(WatcherTest, LeavesADisabledAgentAlone) {
  std::ofstream(disabled_) << "{}";
  const auto watching = watcher();
  orchestrator_.ask_for_run("the server failed");
  for (int i = 0; i < 3; ++i) await("agent", "disabled");
  EXPECT_TRUE(systemd_.started().empty());
  std::filesystem::remove(disabled_);
  await("agent", "running");
  EXPECT_EQ(systemd_.started().size(), 1U);
}

TEST_F(WatcherTest, OnlyTellsWhereASiteWantsNoRuns) {
  settings_.agent_runs = false;
  const auto watching = watcher();
  EXPECT_FALSE(watching->delays_daemon());
  orchestrator_.ask_for_run("the server failed");
  for (int i = 0; i < 3; ++i) await("agent", "idle");
  EXPECT_TRUE(systemd_.started().empty());
}

TEST_F(WatcherTest, SaysNothingOfWhatItDoesNotKnow) {
  auto watching = watcher();
  await("server", "down");
  systemd_.disconnect();
  systemd_.set({.active_state = "failed", .ran = true});
  await("server", "failed");   // by a new connection
  EXPECT_TRUE(watching->alive(seconds(10)));
}

}  // namespace
}  // namespace plan::watch
