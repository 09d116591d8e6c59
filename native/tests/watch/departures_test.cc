#include "watch/recovery/departures.h"

#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

ComponentRecords one_component(std::int64_t from) {
  return with_change({}, {.component = {"one", 3, from, {"db1", "db2"}}, .invocation = "a"});
}

TEST(Departures, S34_AreThePositionOfTheNextStartWithOwnData) {
  const auto left = with_start(one_component(10), {"one", 20, true});
  EXPECT_THAT(departures_in(left), ElementsAre(20));
  // The server has crashed during its incremental transfer, and starts again.
  EXPECT_THAT(departures_in(with_start(left, {"one", 25, false})), ElementsAre(20));
}

TEST(Departures, S34_AreUnknownForDataFromElsewhere) {
  const auto copied = with_start(one_component(10), {"one", 20, false});
  EXPECT_THAT(departures_in(copied), IsEmpty());
  EXPECT_THAT(departures_in(with_start(copied, {"one", 30, true})), IsEmpty());
  EXPECT_THAT(departures_in(with_start(one_component(10), {"one", 9, true})), IsEmpty());
}

TEST(Departures, EndWithTheDataThatHadTheirRows) {
  const auto left = with_start(one_component(10), {"one", 20, true});
  EXPECT_THAT(departures_in(with_start(left, {"one", 15, true})), IsEmpty());
  EXPECT_THAT(departures_in(with_start(left, {"two", 30, true})), IsEmpty());
  EXPECT_THAT(departures_in(with_change(left, {.component = {"two", 1, 2, {"db1"}}, .invocation = "b"})), IsEmpty());
}

TEST(Departures, OfACutOffServerAreItsLastSeqnoInTheComponent) {
  const auto left = with_lost_quorum(one_component(10), 20);
  EXPECT_THAT(departures_in(with_start(with_lost_quorum(left, 25), {"one", 30, true})), ElementsAre(20));
}

TEST(Departures, IncludeARejoinThatHasBegunBetweenTwoPolls) {
  const auto has_left = [](std::int64_t view, const char* state) {
    Answer answer{.sql = Sql::ok, .cluster_status = "Primary", .local_state = state};
    answer.view = view;
    return has_lost_quorum(answer, one_component(10).back().component);
  };
  EXPECT_TRUE(has_left(5, "Joining: receiving State Transfer"));
  EXPECT_FALSE(has_left(3, "Joining: receiving State Transfer"));
  EXPECT_FALSE(has_left(4, "Synced"));
}

TEST(Departures, AreStoredAndNotAmongTheReportedFieldsOfARecord) {
  const orchestrator::TemporaryDirectory directory;
  auto records = with_start(one_component(10), {"one", 20, true});
  records.back().datadir = "/srv/my data";
  records.back().unapplied_view = UnappliedView{"view_id: 3 a 4", {"10.0.0.2"}};
  ASSERT_TRUE(write_components(directory.file("components.json"), records).ok());
  EXPECT_EQ(read_components(directory.file("components.json")), records);
  EXPECT_EQ(to_json(records), to_json(one_component(10)));
}

TEST(StartPosition, IsInTheEnvironmentOfTheServer) {
  using std::string_literals::operator""s;
  const orchestrator::TemporaryDirectory directory;
  const std::filesystem::path file = directory.file("environ");
  const auto with = [&](const std::string& entries) {
    std::ofstream(file) << entries;
    return start_position_of(file.parent_path());
  };
  EXPECT_EQ(with("A=b\0GALERA_START_POSITION=one 20 own\0"s), (StartPosition{"one", 20, true}));
  EXPECT_EQ(with("GALERA_START_POSITION=one -1 other\0"s), (StartPosition{"one", -1, false}));
  EXPECT_EQ(with("GALERA_START_POSITION=one\0"s), std::nullopt);
  EXPECT_EQ(with("A=b\0"s), std::nullopt);
}

}  // namespace
}  // namespace plan::watch
