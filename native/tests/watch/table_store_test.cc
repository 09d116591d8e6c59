// tools/test-consistency shows with real servers which migrations are marked.
#include "watch/tables/table_store.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

const TableRecords& two_records() {
  static const TableRecords records{
      {"a@002db", {FileTime(1), 9, 2, {"MyISAM", 3, 4, true, {5, 1}}, "`s`.`a \"b\"\n\\`", true}},
      {"view", {FileTime(6), 9, 0, {}, "", false}}};
  return records;
}

TEST(TableStore, ReadsWhatItHasWritten) {
  const orchestrator::TemporaryDirectory directory;
  ASSERT_TRUE(TableStore(directory.path()).write("s", two_records()));
  EXPECT_EQ(TableStore(directory.path()).read("s"), two_records());
  EXPECT_TRUE(TableStore(directory.path()).read("other").empty());
}

TEST(TableStore, OpensTheFirstFormatUpToADamagedLine) {
  const orchestrator::TemporaryDirectory directory;
  std::filesystem::create_directory(directory.path() / "tables");
  std::ofstream(directory.path() / "tables/s") << "1\n\"view\" 6 9 0 \"\" 0 0 0 0 0 \"\" 0\n\"cut\" 7";
  EXPECT_EQ(TableStore(directory.path()).read("s"), (TableRecords{{"view", two_records().at("view")}}));
}

TEST(TableStore, KeepsWhatTheFirstFormatKnowsOfATable) {
  const orchestrator::TemporaryDirectory directory;
  std::filesystem::create_directory(directory.path() / "tables");
  std::ofstream(directory.path() / "tables/s") << "1\n\"t\" 1 9 2 \"MyISAM\" 3 4 5 1 1 \"`s`.`t`\" 1\n";
  const TableRecord record{FileTime(1), 9, 2, {"MyISAM", 3, 0, true, {}}, "`s`.`t`", true};
  EXPECT_EQ(TableStore(directory.path()).read("s"), (TableRecords{{"t", record}}));
}

TEST(TableStore, OpensWhatAReleasedWatcherHasStored) {
  const TableStore store(PLAN_TEST_DATA "/released/f1328d78/after-a-repair/db2/galera-watch");
  const TableRecord orders{FileTime(1799571240173981519),       3336415036, 1799571240177862884,
                           {"InnoDB", 5105000418, 0, true, {}}, "",         false};
  EXPECT_EQ(store.read("shop"), (TableRecords{{"orders", orders}}));
  EXPECT_TRUE(store.is_complete());
  EXPECT_TRUE(store.has_changed_tables());
  EXPECT_FALSE(store.has_unverified_tables());
}

TEST(TableStore, HasATableComparedUnlessItsSampleIsConfirmed) {
  const orchestrator::TemporaryDirectory directory;
  const TableStore store(directory.path());
  ASSERT_TRUE(store.mark("s", "t", Mark::sampled, "73.74") && store.mark("s", "u", Mark::sampled, "73.75"));
  ASSERT_TRUE(store.end_sample("s", "t", true));
  EXPECT_FALSE(store.has_unverified_tables());
  ASSERT_TRUE(store.give_up_samples());
  EXPECT_TRUE(store.has_unverified_tables());
  EXPECT_FALSE(store.is_unverified("s", "t"));
}

TEST(TableStore, ForgetsDroppedSchemas) {
  const orchestrator::TemporaryDirectory directory;
  const TableStore store(directory.path());
  ASSERT_TRUE(store.write("kept", two_records()) && store.write("dropped", two_records()));
  ASSERT_TRUE(store.keep_only({{"kept", {}}}));
  EXPECT_FALSE(store.read("kept").empty());
  EXPECT_TRUE(store.read("dropped").empty());
}

TEST(TableStore, CountsAClaimedMarkButNoUnfinishedOne) {
  const orchestrator::TemporaryDirectory directory;
  const TableStore store(directory.path());
  EXPECT_FALSE(store.has_unverified_tables());
  ASSERT_TRUE(store.mark("s", "t", Mark::unverified, "73.74"));
  const auto mark = std::filesystem::directory_iterator(directory.path() / "unverified")->path().string();
  std::filesystem::rename(mark, mark + ".claimed");
  EXPECT_TRUE(store.has_unverified_tables() && store.is_unverified("s", "t"));
  EXPECT_FALSE(store.has_changed_tables());
  std::filesystem::rename(mark + ".claimed", mark + ".new");
  EXPECT_FALSE(store.has_unverified_tables());
}

TEST(TableStore, ForgetsOldChangesButNoUnverifiedTable) {
  const orchestrator::TemporaryDirectory directory;
  const TableStore store(directory.path());
  ASSERT_TRUE(store.mark("s", "t", Mark::unverified, "73.74") && store.mark("s", "u", Mark::changed, "73.75"));
  const auto now = std::filesystem::file_time_type::clock::now();
  store.forget_old_changes(now);
  EXPECT_TRUE(store.has_changed_tables());
  store.forget_old_changes(now + std::chrono::hours(2));
  EXPECT_FALSE(store.has_changed_tables());
  EXPECT_TRUE(store.has_unverified_tables());
}

TEST(TableFiles, AreThoseOfUsersWithoutTheServersWorkFiles) {
  const orchestrator::TemporaryDirectory directory;
  for (const char* folder : {"mysql", ".sst", "shop"}) std::filesystem::create_directory(directory.path() / folder);
  for (const char* file : {"ibdata1", "shop/db.opt", "shop/#sql-alter-1.frm", "shop/p.frm", "shop/p.par",
                           "shop/p#P#p0.ibd", "shop/orphan.ibd", "shop/view.frm"}) {
    std::ofstream(directory.path() / file).close();
  }
  const auto schemas = list_schemas(directory.path());
  ASSERT_TRUE(schemas);
  EXPECT_TRUE(schemas->size() == 1 && schemas->contains("shop"));
  const auto tables = list_tables(directory.path() / "shop");
  ASSERT_TRUE(tables);
  ASSERT_EQ(tables->size(), 2U);
  EXPECT_TRUE(tables->at("p").partitioned && tables->at("p").tablespace != 0);
  EXPECT_EQ(tables->at("view").tablespace, 0U);
  EXPECT_FALSE(list_tables(directory.path() / "dropped"));
}

TEST(TableFiles, ADefinitionThatIsNewerThanItsTablespaceWasAltered) {
  const orchestrator::TemporaryDirectory directory;
  const auto file = [&](const char* name) { return directory.path() / name; };
  for (const char* name : {"created.frm", "created.ibd", "altered.ibd", "altered.frm"})
    std::ofstream(file(name)).close();
  // Its own two times stay equal, as when it is moved within one tick of the clock.
  while (std::filesystem::last_write_time(file("altered.frm")) <=
         std::filesystem::last_write_time(file("altered.ibd"))) {
    std::ofstream(file("altered.frm")) << "definition";
  }
  const auto tables = list_tables(directory.path());
  ASSERT_TRUE(tables);
  EXPECT_FALSE(tables->at("created").was_moved);
  EXPECT_TRUE(tables->at("altered").was_moved);
}

}  // namespace
}  // namespace plan::watch
