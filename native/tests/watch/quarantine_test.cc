#include "watch/quarantine/quarantine.h"

#include <csignal>
#include <filesystem>

#include <gtest/gtest.h>
#include <unistd.h>

namespace plan::watch {
namespace {

PeerDisk peer_disk(const std::string& node, DiskState state, std::int64_t total = 3, std::int64_t servers = 3) {
  return {.state = state, .node = node, .weight = 1, .view = 5, .total_weight = total, .servers = servers};
}

PeerDisk stalled(PeerDisk peer) {
  peer.writes_stalled = true;
  return peer;
}

// The server is a fake, which has a limit of its user's.
class QuarantineTest : public testing::Test {
 protected:
  QuarantineTest() { restart_watcher(); }
  ~QuarantineTest() override { std::filesystem::remove(file_); }

  void restart_watcher() {
    const auto read = [this](int) -> Result<ProviderOptions> {
      if (!takes_sql_ || frozen_) return Error{"sql", "no answer in time"};
      return ProviderOptions({{"wsrep_provider_gcs_fc_limit", limit_}, {"wsrep_provider_pc_weight", weight_}});
    };
    const auto run = [this](int, const std::string& statement) -> Status {
      limit_ = statement.substr(statement.rfind(' ') + 1);
      return Done{};
    };
    const auto signal = [this](int, int number) -> Status {
      frozen_ = number == SIGSTOP;
      return Done{};
    };
    quarantine_ = std::make_unique<Quarantine>(
        file_, Quarantine::Probes{read, run, signal, [this](int) { return peers_; }, [this](int) { return waits_; }});
  }

  void pass(int steps, bool hangs, std::int64_t queue = 0) {
    Seen seen;
    seen.server = Server::running;
    seen.answer.sql = hangs || frozen_ ? Sql::silent : Sql::ok;
    seen.answer.counters.recv_queue = queue;
    seen.answer.local_state = state_;
    seen.invocation = invocation_;
    seen.main_pid = 7;
    seen.disk_hangs = hangs;
    for (int i = 0; i < steps; ++i) quarantine_->step(seen, now_ += std::chrono::seconds(1));
  }

  bool freezes_beside(std::vector<PeerDisk> peers) {
    peers_ = std::move(peers);
    invocation_ += "+";
    frozen_ = false;
    pass(200, true);
    return frozen_;
  }

  const std::string file_ = testing::TempDir() + "quarantine-" + std::to_string(::getpid());
  std::unique_ptr<Quarantine> quarantine_;
  std::vector<PeerDisk> peers_{peer_disk("b", DiskState::works), peer_disk("c", DiskState::works)};
  std::string limit_ = "64", weight_ = "1", invocation_ = "a1", state_ = "Synced";
  bool frozen_ = false, waits_ = false, takes_sql_ = true;
  Quarantine::Time now_{};
};

TEST_F(QuarantineTest, OnlyRaisesTheLimitWhileTheOthersCommit) {
  pass(60, false);
  EXPECT_EQ(limit_, "64");
  pass(60, true);
  EXPECT_EQ(limit_, Quarantine::kNoLimit);
  EXPECT_TRUE(quarantine_->others_can_go_on());
  EXPECT_FALSE(frozen_);
  pass(61, true);
  EXPECT_TRUE(frozen_);
}

TEST_F(QuarantineTest, FreezesAtOnceIfTheOthersWaitOrTheLimitCannotBeSet) {
  peers_[0] = stalled(peers_[0]);
  pass(1, true);
  EXPECT_TRUE(frozen_);
  peers_[0].writes_stalled = frozen_ = takes_sql_ = false;
  invocation_ = "a2";
  pass(1, true);
  EXPECT_TRUE(frozen_);
}

TEST_F(QuarantineTest, DoesNothingWhileAnotherDiskThatTheQuorumNeedsMayHang) {
  for (const DiskState state : {DiskState::hangs, DiskState::testing}) {
    EXPECT_FALSE(freezes_beside({stalled(peer_disk("b", DiskState::works)), peer_disk("c", state)}));
    EXPECT_EQ(limit_, "64");
    EXPECT_FALSE(quarantine_->others_can_go_on());
  }
}

TEST_F(QuarantineTest, FreezesOnlyIfTestedMembersKeepTheQuorum) {
  constexpr DiskState kWorks = DiskState::works;
  PeerDisk older = peer_disk("c", kWorks);
  older.view = 4;
  EXPECT_FALSE(freezes_beside({}));
  EXPECT_FALSE(freezes_beside({peer_disk("b", kWorks, 2, 2)}));                    // a pair
  EXPECT_FALSE(freezes_beside({peer_disk("b", kWorks), {}}));                      // a joiner, or no answer
  EXPECT_FALSE(freezes_beside({peer_disk("b", kWorks), peer_disk("b", kWorks)}));  // two addresses
  EXPECT_FALSE(freezes_beside({peer_disk("b", kWorks), older}));
  EXPECT_TRUE(freezes_beside({peer_disk("b", kWorks, 3, 2), {}}));  // an arbitrator
  EXPECT_FALSE(freezes_beside({peer_disk("b", kWorks, 4, 4), peer_disk("c", kWorks, 4, 4), {}}));
  EXPECT_TRUE(freezes_beside({peer_disk("b", kWorks, 5, 5), peer_disk("c", kWorks, 5, 5), peer_disk("d", kWorks, 5, 5),
                              peer_disk("e", DiskState::hangs)}));
  weight_ = "2";
  EXPECT_FALSE(freezes_beside({peer_disk("b", kWorks, 4), peer_disk("c", kWorks, 4)}));
}

TEST_F(QuarantineTest, TheNextWatcherUndoesBothWhenTheDiskWorks) {
  pass(200, true);
  restart_watcher();
  waits_ = true;
  pass(60, false);
  EXPECT_TRUE(frozen_);
  waits_ = false;
  pass(10, false);
  EXPECT_FALSE(frozen_);
  EXPECT_EQ(limit_, Quarantine::kNoLimit);
  restart_watcher();
  pass(11, false);
  EXPECT_EQ(limit_, "64");
  restart_watcher();
  EXPECT_FALSE(quarantine_->is_in_force());
}

TEST_F(QuarantineTest, KeepsTheLimitRaisedWhileTheQueueShrinks) {
  pass(1, true);
  for (int queue = 900; queue > 0; queue -= 100) pass(5, false, queue);
  EXPECT_EQ(limit_, Quarantine::kNoLimit);
  pass(10, false, 200);
  EXPECT_EQ(limit_, "64");
}

TEST_F(QuarantineTest, GivesAServerThatHasRejoinedItsLimitBack) {
  pass(1, true);
  state_ = "Joined";
  for (int queue = 900; queue > 600; queue -= 100) pass(5, false, queue);
  EXPECT_EQ(limit_, "64");
}

TEST_F(QuarantineTest, LeavesANewLimitAndANewServerAlone) {
  pass(1, true);
  limit_ = "100";
  pass(11, false);
  EXPECT_EQ(limit_, "100");
  EXPECT_FALSE(quarantine_->is_in_force());
  pass(200, true);
  invocation_ = "a2";
  pass(1, false);
  EXPECT_FALSE(quarantine_->is_in_force());
}

TEST(PeerDisk, IsUnknownUnlessTheHeaderIsWhole) {
  const PeerDisk disk = stalled(peer_disk("b", DiskState::works));
  EXPECT_EQ(parse_disk_header(disk_header(disk)), disk);
  for (const char* text : {"", "works b 1 5", "sound b 1 5 3 3 0", "works b 256 5 3 3 0", "works b -1 5 3 3 0"}) {
    EXPECT_EQ(parse_disk_header(text), PeerDisk{}) << text;
  }
}

TEST(PeerDisk, IsTestedOnlyOnAMemberThatCouldGoOn) {
  Seen seen;
  seen.answer = {.sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .view = 5, .node = "b"};
  seen.pid = ::getpid();
  const auto state_of = [&](const std::string& directory) {
    seen.answer.directories = {directory};
    SyncProbe probe;
    DiskState state = DiskState::testing;
    while (state == DiskState::testing) state = own_disk(seen, probe, {}).state;
    return state;
  };
  const std::string own = testing::TempDir() + "disk-" + std::to_string(::getpid());
  std::filesystem::create_directory(own);
  EXPECT_EQ(state_of(own), DiskState::works);
  EXPECT_EQ(state_of(own + "/missing"), DiskState::unknown);
  seen.answer.local_state = "Joined";
  EXPECT_EQ(state_of(own), DiskState::unknown);
  std::filesystem::remove(own);
}

}  // namespace
}  // namespace plan::watch
