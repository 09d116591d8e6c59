#include "watch/recovery/saved_view.h"

#include <fstream>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

// As Galera 26.4 writes it
constexpr std::string_view kViewOfTwo =
    "my_uuid: 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e4f\n#vwbeg\nview_id: 3 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e4f "
    "4\nbootstrap: 0\n"
    "member: 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e4f 0\nmember: 61e2a7b4-ea5b-11f1-9c55-7a1b2c3d4e5f 0\n#vwend\n";
constexpr const char* kId = "view_id: 3 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e4f 4";

class SavedViewTest : public testing::Test {
 protected:
  SavedViewTest() { std::ofstream(view_) << kViewOfTwo; }

  void record(std::optional<UnappliedView> unapplied) {
    records_ =
        with_change({}, {.component = {"one", 3, 10, {"db1", "db2", "db3"}}, .invocation = "a", .datadir = datadir_});
    records_.back().unapplied_view = std::move(unapplied);
    ASSERT_TRUE(write_components(components_, records_).ok());
  }

  // How often the start waits. After the third time, `then` happens.
  int pauses(const std::function<void()>& then) {
    int count = 0;
    await_peer_of_view(
        components_, [this](const std::string& address) { return address == listener_; },
        [&] {
          if (++count == 3) then();
        });
    return count;
  }

  orchestrator::TemporaryDirectory directory_;
  std::filesystem::path view_ = directory_.file("gvwstate.dat");
  std::string datadir_ = view_.parent_path();
  std::string components_ = directory_.file("components.json");
  ComponentRecords records_;
  std::string listener_ = "10.0.0.3";  // the member that has left
};

TEST_F(SavedViewTest, IsAheadWhileTheServerStillCountsAMemberThatHasLeft) {
  Answer answer{.sql = Sql::ok, .cluster_status = "Primary"};
  answer.directories = {datadir_};
  answer.cluster_size = 3;
  EXPECT_EQ(view_ahead_of(answer), (SavedView{kId, 2}));
  for (const int size : {1, 2}) {
    answer.cluster_size = size;
    EXPECT_EQ(view_ahead_of(answer), std::nullopt);
  }
}

TEST_F(SavedViewTest, IsUnknownIfItsFileIsCutOffOrALink) {
  std::ofstream(view_) << kViewOfTwo.substr(0, kViewOfTwo.size() - 10);
  EXPECT_EQ(read_saved_view(datadir_), std::nullopt);
  std::ofstream(directory_.file("other")) << kViewOfTwo;
  std::filesystem::remove(view_);
  std::filesystem::create_symlink("other", view_);
  EXPECT_EQ(read_saved_view(datadir_), std::nullopt);
}

TEST_F(SavedViewTest, S35_KeepsAStartWaitingUntilAnotherServerOfItRuns) {
  record(UnappliedView{kId, {"10.0.0.2"}});
  EXPECT_EQ(view_on_disk(records_), ViewOnDisk::unapplied);
  EXPECT_EQ(pauses([this] { listener_ = "10.0.0.2"; }), 3);
}

TEST_F(SavedViewTest, S35_KeepsAStartWaitingUntilAnAgentRunPutsItAside) {
  record(UnappliedView{kId, {}});
  EXPECT_EQ(pauses([this] { std::filesystem::remove(view_); }), 3);
  EXPECT_EQ(view_on_disk(records_), ViewOnDisk::none);
}

TEST(UnappliedView, KeepsItsPeersWhenTheyFailFirst) {
  using Peers = std::set<std::string>;
  const UnappliedView known{kId, {"10.0.0.2"}};
  EXPECT_EQ(updated(known, {kId, 2}, Peers{}), known);
  EXPECT_EQ(updated(known, {kId, 2}, std::nullopt), known);
  EXPECT_EQ(updated(known, {"a later one", 1}, Peers{}), (UnappliedView{"a later one", {}}));
  EXPECT_EQ(updated(std::nullopt, {kId, 2}, std::nullopt), std::nullopt);
}

TEST_F(SavedViewTest, DelaysNoStartWithoutEvidence) {
  const auto end_the_wait = [this] { std::filesystem::remove(view_); };
  EXPECT_EQ(pauses(end_the_wait), 0);
  record(std::nullopt);
  EXPECT_EQ(pauses(end_the_wait), 0);
  record(UnappliedView{"view_id: an earlier one", {}});
  EXPECT_EQ(pauses(end_the_wait), 0);
  EXPECT_EQ(view_on_disk(records_), ViewOnDisk::restorable);
}

}  // namespace
}  // namespace plan::watch
