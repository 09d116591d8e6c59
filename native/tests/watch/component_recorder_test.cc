#include "watch/recovery/component_recorder.h"

#include <filesystem>
#include <fstream>
#include <memory>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class ComponentRecorderTest : public testing::Test {
 protected:
  void poll(const Answer& answer) {
    recorder_->observe(answer, invocation_, [this] {
      ++reads_;
      return tables_;
    });
    recorder_->flush();
  }
  void commits(std::int64_t seqno) {
    status_.seqno = seqno;
    poll(status_);
  }
  void enters(std::int64_t view, std::int64_t from) {
    tables_ = Component{status_.state_uuid.value_or(""), view, from, members_};
    status_.cluster_size = std::ssize(members_);
    status_.view = view;
    commits(from);
  }
  void loses_quorum() { poll({.sql = Sql::ok, .cluster_status = "non-Primary", .seqno = 1000}); }
  void server_restarts() {
    poll({});
    invocation_ += "'";
  }
  void watcher_restarts() { recorder_ = std::make_unique<ComponentRecorder>(path_); }

  // "VIEW: FROM-TO since SINCE"
  [[nodiscard]] std::vector<std::string> recorded() const {
    std::vector<std::string> all;
    for (const auto& one : recorder_->records()) {
      all.push_back(std::to_string(one.component.view) + ": " + std::to_string(one.component.from) + "-" +
                    std::to_string(one.to) + " since " + std::to_string(one.since));
    }
    return all;
  }

  orchestrator::TemporaryDirectory directory_;
  std::string path_ = directory_.file("components.json");
  std::string invocation_ = "a";
  Answer status_{.sql = Sql::ok, .cluster_status = "Primary", .state_uuid = "one"};
  std::vector<std::string> members_{"db1", "db2"};
  std::optional<Component> tables_;
  int reads_ = 0;
  std::unique_ptr<ComponentRecorder> recorder_ = std::make_unique<ComponentRecorder>(path_);
};

TEST_F(ComponentRecorderTest, ReadsAndWritesOnlyWhenTheViewChanges) {
  enters(3, 10);
  commits(20);
  EXPECT_EQ(reads_, 1);
  std::ifstream file(path_);
  EXPECT_EQ(boost::json::parse(std::string(std::istreambuf_iterator<char>(file), {})), boost::json::parse(R"([
    {"state_uuid": "one", "view": 3, "from": 10, "to": 10, "members": ["db1", "db2"], "since": 10, "invocation": "a"}
  ])"));
}

TEST_F(ComponentRecorderTest, AComponentLastsUntilTheNextViewOfTheSameProcess) {
  enters(3, 10);
  commits(20);
  enters(4, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-29 since 10", "4: 30-30 since 10"));
}

TEST_F(ComponentRecorderTest, AfterASkippedViewOnlyTheLastSampleIsKnown) {
  enters(3, 10);
  commits(20);
  enters(5, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-20 since 10", "5: 30-30 since 10"));
}

// View 4 may follow another view 3, that of the other side of a split.
TEST_F(ComponentRecorderTest, ALossOfQuorumIsABreak) {
  enters(3, 10);
  commits(20);
  loses_quorum();
  enters(4, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-20 since 10", "4: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, AMinorityHasHadABreakThatNoPollSaw) {
  members_ = {"db1", "db2", "db3"};
  enters(3, 10);
  members_ = {"db3"};
  enters(4, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-10 since 10", "4: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, MembersThatStopOneByOneAreNoBreak) {
  members_ = {"db1", "db2", "db3"};
  for (const int view : {3, 4, 5}) {
    enters(view, 10 * view);
    members_.pop_back();
  }
  EXPECT_EQ(recorded().back(), "5: 50-50 since 30");
}

TEST_F(ComponentRecorderTest, AViewWithTheSameNumberAfterABreakIsAnotherComponent) {
  enters(3, 10);
  loses_quorum();
  enters(3, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-10 since 10", "3: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, ARestartOfTheServerIsABreak) {
  enters(3, 10);
  commits(20);
  server_restarts();
  enters(4, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-20 since 10", "4: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, ARestartOfTheWatcherIsNoBreak) {
  enters(3, 10);
  enters(4, 20);
  watcher_restarts();
  commits(25);
  enters(6, 30);
  watcher_restarts();
  enters(7, 40);
  EXPECT_THAT(recorded(),
              ElementsAre("3: 10-19 since 10", "4: 20-25 since 10", "6: 30-39 since 10", "7: 40-40 since 10"));
}

TEST_F(ComponentRecorderTest, ViewsThatPassUnobservedMayHideABreak) {
  enters(3, 10);
  poll({.sql = Sql::silent});
  enters(5, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-10 since 10", "5: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, WaitsUntilTheTablesShowTheCurrentView) {
  enters(3, 10);
  status_.view = 5;
  commits(31);
  tables_.reset();
  commits(32);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-10 since 10"));
  enters(5, 30);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-10 since 10", "5: 30-30 since 10"));
}

TEST_F(ComponentRecorderTest, AStepBackDropsWhatCameLater) {
  enters(3, 10);
  enters(4, 30);
  server_restarts();
  enters(1, 15);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-14 since 10", "1: 15-15 since 15"));
}

TEST_F(ComponentRecorderTest, AnotherStateUuidDropsAll) {
  enters(3, 10);
  status_.state_uuid = "two";
  enters(4, 30);
  EXPECT_THAT(recorded(), ElementsAre("4: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, KeepsTheLastEight) {
  for (int view = 1; view <= 10; ++view) enters(view, view);
  ASSERT_EQ(recorded().size(), 8U);
  EXPECT_EQ(recorded().front(), "3: 3-3 since 1");
}

TEST_F(ComponentRecorderTest, DoesNotBringBackADeletedFile) {
  enters(3, 10);
  server_restarts();
  std::filesystem::remove(path_);
  EXPECT_THAT(recorded(), IsEmpty());
  enters(5, 30);
  EXPECT_THAT(recorded(), ElementsAre("5: 30-30 since 30"));
}

TEST_F(ComponentRecorderTest, ADamagedFileCountsAsEmpty) {
  for (const char* text :
       {"", "[{", "{}", "[7]", R"([{"state_uuid": "one", "view": 1, "from": 1, "to": 1, "since": 1, "members": [1]}])",
        R"([{"state_uuid": "one", "view": 1, "from": 1, "since": 1, "members": []}])"}) {
    std::ofstream(path_) << text;
    EXPECT_THAT(recorded(), IsEmpty()) << text;
  }
  enters(3, 10);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-10 since 10"));
}

TEST_F(ComponentRecorderTest, RepeatsAWriteThatFailed) {
  std::filesystem::create_directory(path_ + ".new");
  enters(3, 10);
  enters(4, 30);
  EXPECT_THAT(recorded(), IsEmpty());
  std::filesystem::remove(path_ + ".new");
  commits(31);
  EXPECT_THAT(recorded(), ElementsAre("3: 10-29 since 10", "4: 30-30 since 10"));
}

TEST(ComponentRecorder, OpensWhatAReleasedWatcherHasStored) {
  const ComponentRecorder recorder(PLAN_TEST_DATA "/released/f1328d78/after-a-repair/db2/galera-watch/components.json");
  const Component entered{
      "16a628f4-0cd3-11f2-b2fd-378bbb1144a6", 7, 56, {"db1.lab.test", "db2.lab.test", "db3.lab.test"}};
  EXPECT_EQ(recorder.records(),
            (ComponentRecords{{entered, 56, 56, "222ba5ce8c7d4459aa5afe21a1bbdefb", "/var/lib/mysql/"}}));
}

}  // namespace
}  // namespace plan::watch
