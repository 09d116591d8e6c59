#include "watch/meters/gcache_meter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "watch/call.h"

namespace plan::watch {
namespace {

Answer synced(std::int64_t seqno, std::int64_t bytes) {
  return {.sql = Sql::ok,
          .cluster_status = "Primary",
          .local_state = "Synced",
          .seqno = seqno,
          .counters = {.write_set_bytes = bytes, .gcache_bytes = 1'000'000, .cached_downto = 7}};
}

Gcache measure(GcacheMeter& meter, const Answer& answer, int second) {
  return meter.measure(answer, GcacheMeter::Time(std::chrono::seconds(second))).value_or(Gcache{.first_seqno = -1});
}

TEST(GcacheSize, IsReadWithItsUnit) {
  EXPECT_EQ(gcache_size("gcache.page_size = 1M; gcache.size = 128M; gcomm.thread_prio = ; "), 134'217'728);
  EXPECT_EQ(gcache_size("gcache.size = 2g"), 2'147'483'648);
  EXPECT_EQ(gcache_size("gcache.size = 4096;"), 4096);
  for (const char* text : {"", "gcache.size = ;", "gcache.size = 1X", "gcache.size = 1.5G", "gcache.size = -1",
                           "gcache.size = 99999999999T"}) {
    EXPECT_EQ(gcache_size(text), std::nullopt) << text;
  }
}

TEST(GcacheMeter, DividesTheSizeByRecentWriteSetsWithTheirHeaders) {
  GcacheMeter meter;
  measure(meter, synced(100, 900'000), 0);
  EXPECT_EQ(measure(meter, synced(400, 900'000 + 300 * 476), 30),
            (Gcache{.first_seqno = 7, .write_sets = 2000, .write_sets_per_minute = 600}));
}

TEST(GcacheMeter, ForgetsTheRateButNotTheSizeWhenWritesEnd) {
  GcacheMeter meter;
  measure(meter, synced(0, 0), 0);
  Gcache last;
  for (int second = 1; second <= 310; ++second) last = measure(meter, synced(100, 7600), second);
  EXPECT_EQ(last, (Gcache{.first_seqno = 7, .write_sets = 10'000, .write_sets_per_minute = 0}));
}

TEST(GcacheMeter, DoesNotCountAStateTransferAsWrites) {
  GcacheMeter meter;
  measure(meter, synced(100, 0), 0);
  Answer joining = synced(5000, 0);
  joining.local_state = "Joining: receiving State Transfer";
  EXPECT_EQ(meter.measure(joining, GcacheMeter::Time(std::chrono::seconds(10))), std::nullopt);
  EXPECT_EQ(measure(meter, synced(90'000, 500), 20).write_sets_per_minute, 0);
}

TEST(GcacheMeter, StartsAgainWhenTheCountersDo) {
  GcacheMeter meter;
  measure(meter, synced(100, 50'000), 0);
  measure(meter, synced(200, 0), 10);
  EXPECT_EQ(measure(meter, synced(210, 9760), 70).write_sets, 1000);
}

TEST(GcacheMeter, ReportsTheNextSeqnoForAnEmptyCache) {
  GcacheMeter meter;
  Answer answer = synced(41, 0);
  answer.counters.cached_downto.reset();
  EXPECT_EQ(measure(meter, answer, 0).first_seqno, 42);
}

TEST(GcacheMeter, IsAmongTheGaugesAndNoChangeOfState) {
  const Seen before{.answer = {}, .boot_id = "", .invocation = "", .replication = Replication{}};
  Seen now = before;
  now.gcache = Gcache{.first_seqno = 1, .write_sets = 2, .write_sets_per_minute = 3};
  EXPECT_FALSE(differs(before, now));
  EXPECT_THAT(write_call("c", "", {}, now),
              testing::HasSubstr(R"("gcache_first_seqno":1,"gcache_write_sets":2,"write_sets_per_minute":3})"));
}

}  // namespace
}  // namespace plan::watch
