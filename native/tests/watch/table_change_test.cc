// tools/test-consistency shows the same with real servers.
#include "watch/tables/table_change.h"

#include <gtest/gtest.h>

#include "watch/tables/samples.h"

namespace plan::watch {
namespace {

using std::chrono::seconds;

// A table with a key and a number, which DDL has just written again
struct Altered {
  TableRecord before{.changed = FileTime(1), .tablespace = 1, .shape = {"InnoDB", 1, 1, true, {1, 2}}};
  TableRecord now = before;
  TableFile file{.changed = FileTime(2), .written = FileTime(2), .was_moved = true};
  std::vector<Column> columns{{"id", "", 1, Filling::counter}, {"n", "", 2, Filling::constant}};

  Altered& add(Filling filling) {
    columns.push_back({"c", "", 3, filling});
    ++now.shape.definition;
    return *this;
  }
  Altered& copy() {
    ++now.tablespace;
    return *this;
  }
  [[nodiscard]] Proof proof() const { return judge_change(&before, now, file, columns).proof; }
};

TEST(TableChange, S41_NeedsTheProofThatItsKindAllows) {
  EXPECT_EQ(Altered().proof(), Proof::none);
  EXPECT_EQ(Altered().add(Filling::constant).proof(), Proof::common_values);
  EXPECT_EQ(Altered().add(Filling::time).proof(), Proof::common_values);
  EXPECT_EQ(Altered().copy().proof(), Proof::first_rows);
  EXPECT_EQ(Altered().add(Filling::constant).copy().proof(), Proof::small_table);
  EXPECT_EQ(Altered().add(Filling::expression).proof(), Proof::comparison);
}

TEST(TableChange, IsNoneWhenATransferHasReplacedTheFiles) {
  Altered table;
  table.copy().now.epoch = 1;
  EXPECT_EQ(table.proof(), Proof::none);
  EXPECT_EQ(table.add(Filling::constant).proof(), Proof::small_table);
}

TEST(TableChange, HasFilledNoOldColumnWithAConstantOrACounter) {
  const Altered table = Altered().add(Filling::constant);
  const auto filled = judge_change(&table.before, table.now, table.file, table.columns).filled;
  ASSERT_EQ(filled.size(), 1U);
  EXPECT_EQ(filled.front().key, "c");
}

TEST(TableChange, HasFilledNoConstantOfATableThatWasCreatedAgain) {
  Altered table = Altered().add(Filling::constant).copy();
  table.file.was_moved = false;
  const TableChange change = judge_change(&table.before, table.now, table.file, table.columns);
  ASSERT_TRUE(change.is_created && change.filled.size() == 1);
  EXPECT_EQ(change.filled.front().key, "id");
}

Sample sample_of(const std::vector<std::vector<std::string>>& rows) {
  return summarize_sample("73.74", {{"63", "", 3, Filling::constant}}, rows);
}

TEST(Samples, AgreeInTheirCommonValuesDespiteAWrite) {
  const Sample own = sample_of({{"a", "1"}, {"b", "1"}, {"c", "1"}});
  const Sample later = sample_of({{"a", "1"}, {"b", "1"}, {"d", "2"}});
  EXPECT_NE(own.first_rows, later.first_rows);
  EXPECT_EQ(own.common_values, later.common_values);
  EXPECT_NE(own.common_values, sample_of({{"a", "2"}, {"b", "2"}, {"c", "2"}}).common_values);
}

TEST(Samples, OfACopyAreConfirmedOnlyByItsRows) {
  const Sample sample = sample_of({{"a", "1"}});
  Samples all;
  ASSERT_TRUE(all.add({"s", "instant"}, Proof::common_values, sample, {}));
  ASSERT_TRUE(all.add({"s", "copied"}, Proof::small_table, sample, {}));
  EXPECT_EQ(all.take_confirmed(sample.common_values), (std::vector<Samples::Table>{{"s", "instant"}}));
  EXPECT_EQ(all.take_confirmed({sample.first_rows}), (std::vector<Samples::Table>{{"s", "copied"}}));
  EXPECT_TRUE(all.report({}).unconfirmed.empty());
  EXPECT_TRUE(all.report({}).recent.contains(sample.first_rows));
}

TEST(Samples, CannotClearALargeTableThatWasCopied) {
  const std::vector<std::vector<std::string>> rows(kSampleRows + 1, {"a", "1"});
  EXPECT_FALSE(Samples().add({"s", "t"}, Proof::small_table, sample_of(rows), {}));
  EXPECT_TRUE(Samples().add({"s", "t"}, Proof::first_rows, sample_of(rows), {}));
}

TEST(Samples, AreOverdueOnlyAfterTheSurveyHasCaughtUp) {
  const Samples::Time begin{}, caught_up = begin + seconds(30);
  Samples all;
  ASSERT_TRUE(all.add({"s", "t"}, Proof::small_table, sample_of({{"a", "1"}}), begin));
  EXPECT_TRUE(all.take_overdue(caught_up, caught_up + seconds(1)).empty());
  EXPECT_EQ(all.take_overdue(caught_up, caught_up + Samples::kPatience).size(), 1U);
}

}  // namespace
}  // namespace plan::watch
