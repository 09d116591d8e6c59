// The lab scenario dump-with-accounts has real servers.
#include "watch/sql/account_meter.h"

#include <gtest/gtest.h>

#include "watch/duties/availability.h"

namespace plan::watch {
namespace {

TEST(AccountMeter, ReportsChecksumsOnlyForTheSeqnosAtWhichTheyHeld) {
  AccountMeter meter;
  const TableSums sums{{"db", "1"}};
  EXPECT_FALSE(meter.add(sums, 10));
  EXPECT_FALSE(meter.add(sums, 20));
  EXPECT_EQ(meter.add(sums, 30), (AccountSums{sums, 20, 30}));
  EXPECT_EQ(meter.add(sums, 40), (AccountSums{sums, 20, 40}));
  EXPECT_FALSE(meter.add({{"db", "2"}}, 50));
  EXPECT_FALSE(meter.add(sums, 60));
}

TEST(AccountMeter, AMemberThatOnlyRemembersItsAccountsIsTheLastChoiceAsWriter) {
  Seen seen;
  seen.answer = {.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .read_only = false};
  seen.probed.accounts_lost = true;
  EXPECT_TRUE(availability({seen}, {}).available);
  EXPECT_EQ(assess(seen, {}).writer, Fitness::damaged);
}

TEST(AccountMeter, AMemberThatDeniesItsWatcherLosesItsClientsOnlyIfItSurelyHasNoAccounts) {
  Seen seen;
  seen.answer.sql = Sql::denied;
  seen.probed.accounts_lost = true;
  EXPECT_TRUE(availability({seen}, {}).available);
  seen.answer.no_accounts = true;
  EXPECT_FALSE(availability({seen}, {}).available);
  EXPECT_EQ(assess(seen, {}).writer, Fitness::unfit);
}

}  // namespace
}  // namespace plan::watch
