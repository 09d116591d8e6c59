#include "watch/recovery/read_lock_meter.h"

#include <fstream>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

// A server of three at seqno 17, which the watcher has seen Synced.
class ReadLockMeterTest : public testing::Test {
 protected:
  ReadLockMeterTest() {
    answer.cluster_size = 3;
    answer.seqno = 17;
    answer.node = "first start";
    answer.directories = {directory.file("")};
    answer.counters.received = 40;
    save_view(3);
    save_seqno(-1);
    EXPECT_FALSE(waits());
  }

  void save_view(int size) const {
    std::ofstream file(directory.file("gvwstate.dat"));
    file << "my_uuid: 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e40\n#vwbeg\nview_id: 3 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e40 "
         << 9 - size << "\nbootstrap: 0\n";
    for (int i = 0; i < size; ++i) file << "member: 5c1d3f0a-ea5b-11f1-8a3e-3b6f0c1d2e4" << i << " 0\n";
    file << "#vwend\n";
  }

  void save_seqno(int seqno) const {
    std::ofstream(directory.file("grastate.dat"))
        << "# GALERA saved state\nversion: 2.1\nuuid:    61e2a7b4-ea5b-11f1-9c55-7a1b2c3d4e5f\nseqno:   " << seqno
        << "\nsafe_to_bootstrap: 0\n";
  }

  void lock() {
    answer.local_state = "Donor/Desynced";
    save_seqno(17);
    EXPECT_FALSE(waits());
  }

  // An idle applier takes the view from the queue.
  void third_leaves() {
    save_view(2);
    ++answer.counters.received;
  }

  bool waits() { return meter.view_behind_writes(answer).has_value(); }
  bool keeps_waiting() { return waits() && waits() && waits(); }

  orchestrator::TemporaryDirectory directory;
  Answer answer{.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced"};
  ReadLockMeter meter;
};

TEST_F(ReadLockMeterTest, FindsInTwoPollsThatOnlyTheViewWaits) {
  lock();
  third_leaves();
  EXPECT_TRUE(waits());
  EXPECT_FALSE(waits());
}

TEST_F(ReadLockMeterTest, KeepsItsResultWhenLaterEventsQueueUpButNotForAnotherView) {
  lock();
  third_leaves();
  ASSERT_FALSE(keeps_waiting());
  answer.counters.recv_queue = 1;
  EXPECT_FALSE(waits());
  save_view(1);
  EXPECT_TRUE(keeps_waiting());
}

TEST_F(ReadLockMeterTest, S35_WaitsIfTheOnlyApplierHoldsAWrite) {
  lock();
  ++answer.counters.received;  // between two polls, and just before the view
  save_view(2);
  EXPECT_TRUE(waits());
  answer.counters.recv_queue = 1;
  EXPECT_TRUE(keeps_waiting());
}

TEST_F(ReadLockMeterTest, S35_WaitsIfOneOfSeveralAppliersHoldsAWrite) {
  lock();
  ++answer.counters.received;
  third_leaves();
  EXPECT_TRUE(keeps_waiting());
}

TEST_F(ReadLockMeterTest, S35_WaitsIfAWriteCameUnderTheLockAndTheViewIsNotQueuedYet) {
  lock();
  ++answer.counters.received;
  EXPECT_FALSE(waits());
  save_view(2);
  EXPECT_TRUE(keeps_waiting());
}

TEST_F(ReadLockMeterTest, S35_WaitsIfAnEarlierWriteIsStillBeingApplied) {
  answer.local_state = "Donor/Desynced";  // the lock waits for that write, so Galera is not paused yet
  third_leaves();
  EXPECT_TRUE(keeps_waiting());
}

TEST_F(ReadLockMeterTest, S35_WaitsIfItHasNotSeenThisServerWithoutTheLock) {
  answer.node = "second start";
  lock();
  third_leaves();
  EXPECT_TRUE(keeps_waiting());
  meter = {};
  EXPECT_TRUE(keeps_waiting());
}

}  // namespace
}  // namespace plan::watch
