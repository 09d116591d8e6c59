#include "watch/recovery/gcache_syncer.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

// `writes` has a character for each period: `w` if the file was modified. The result has `s` for each sync.
std::string syncs_during(const std::string& writes) {
  GcacheSchedule schedule;
  GcacheSchedule::Time now(std::chrono::hours(1));
  std::chrono::nanoseconds modified(1);
  std::string syncs;
  for (const char one : writes) {
    if (one == 'w') ++modified;
    syncs += schedule.is_due(modified, now += GcacheSchedule::kPeriod) ? 's' : '.';
  }
  return syncs;
}

TEST(GcacheSchedule, SyncsOnceAsSoonAsWritesPause) { EXPECT_EQ(syncs_during("wwwww.....w...."), "s....s.....s..."); }

TEST(GcacheSchedule, SyncsEachSecondUnderSteadyWrites) {
  EXPECT_EQ(syncs_during(std::string(22, 'w')), "s...................s.");
}

// Some file systems change the time only when they write the page.
TEST(GcacheSchedule, SyncsEachSecondWithoutVisibleWrites) {
  EXPECT_EQ(syncs_during(std::string(22, '.')), "s...................s.");
}

}  // namespace
}  // namespace plan::watch
