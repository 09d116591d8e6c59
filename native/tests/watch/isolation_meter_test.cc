#include "watch/meters/isolation_meter.h"

#include <utility>

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

using namespace std::chrono_literals;

constexpr IsolationMeter::Obstacles kDisk{.waits_for_disk = true};
constexpr IsolationMeter::Obstacles kLock{.has_read_lock = true};

class IsolatedServer : public testing::Test {
 protected:
  bool poll(std::size_t peers, IsolationMeter::Obstacles obstacles = {}) {
    const auto links = [&](std::size_t) { return std::optional(std::vector<GaleraLink>(peers)); };
    return meter_.is_isolated(answer_, obstacles, links, now_ += 250ms);
  }

  // After how many seconds it counts as isolated, if only so many peers still send
  std::optional<double> noticed_with(std::size_t peers, IsolationMeter::Obstacles obstacles) {
    meter_ = {};
    poll(links_before_.value_or(static_cast<std::size_t>(*answer_.cluster_size - 1)), obstacles);
    for (const auto began = now_; now_ < began + 60s;) {
      if (poll(peers, obstacles)) return (now_ - began) / 1.0s;
    }
    return std::nullopt;
  }

  IsolationMeter meter_;
  IsolationMeter::Time now_{};
  Answer answer_{
      .sql = Sql::ok, .cluster_status = "Primary", .local_state = "Synced", .cluster_size = 3, .suspect_timeout = 5s};
  std::optional<std::size_t> links_before_;
};

TEST_F(IsolatedServer, IsFoundByItsLinksOnlyIfItIsHeldUp) {
  EXPECT_EQ(noticed_with(0, {}), std::nullopt);
  EXPECT_EQ(noticed_with(0, kLock), 4.5);
  EXPECT_EQ(noticed_with(0, kDisk), 4.5);
  answer_.suspect_timeout = 30s;
  EXPECT_EQ(noticed_with(0, kDisk), 29.5);
}

TEST_F(IsolatedServer, NeedsMostOfItsPeersOnlyWhileItWaitsForItsDisk) {
  EXPECT_EQ(noticed_with(1, kDisk), std::nullopt);
  answer_.cluster_size = 5;
  EXPECT_EQ(noticed_with(1, kLock), std::nullopt);
  EXPECT_EQ(noticed_with(1, kDisk), 4.5);
  EXPECT_EQ(noticed_with(2, kDisk), std::nullopt);
}

TEST_F(IsolatedServer, IsNoneThatHasTheQuorumAlone) {
  answer_.weight = 3;
  answer_.cluster_weight = 5;
  EXPECT_EQ(noticed_with(0, kDisk), std::nullopt);
}

TEST_F(IsolatedServer, IsNoneWhoseLinksWereNeverAllSeen) {
  links_before_ = 1;
  EXPECT_EQ(noticed_with(0, kDisk), std::nullopt);
}

TEST_F(IsolatedServer, IsOneThatStaysPrimaryWithoutAQuorum) {
  answer_.cluster_weight = 3;
  poll(2);
  answer_.cluster_weight = 0;
  EXPECT_FALSE(poll(1));
  EXPECT_TRUE(meter_.is_in_doubt(now_));
  EXPECT_TRUE(poll(1));
  answer_.cluster_status = "non-Primary";
  EXPECT_FALSE(poll(1));
}

TEST_F(IsolatedServer, HasLostItsQuorumWithAWeightOfZeroOnlyIfThereWasMore) {
  answer_.weight = answer_.cluster_weight = 0;
  EXPECT_EQ(noticed_with(2, {}), std::nullopt);
  answer_.cluster_weight = 2;
  poll(2);
  answer_.cluster_weight = 0;
  poll(2);
  EXPECT_TRUE(poll(2));
}

TEST_F(IsolatedServer, ReturnsAtOnceOnlyIfGaleraMayHaveKeptIt) {
  EXPECT_EQ(noticed_with(0, kDisk), 4.5);
  EXPECT_FALSE(poll(2, kDisk));
  answer_.cluster_weight = 0;
  EXPECT_EQ(noticed_with(0, {}), 0.25);
  answer_.cluster_weight = 3;
  const auto back = now_;
  while (poll(2) && now_ < back + 60s) {
  }
  EXPECT_EQ(now_ - back, IsolationMeter::kTimeToReturn + 250ms);
}

TEST_F(IsolatedServer, StaysOneWhileItIsSilentAndReturnsWithANewView) {
  EXPECT_EQ(noticed_with(0, kDisk), 4.5);
  const Answer answered = std::exchange(answer_, {.sql = Sql::silent});
  for (int i = 0; i < 100; ++i) EXPECT_TRUE(poll(i < 20 ? 0 : 2, kDisk));
  answer_ = answered;
  answer_.view = 4;
  EXPECT_FALSE(poll(2));
}

TEST(SuspectTimeout, IsReadFromTheProvidersOptions) {
  const auto of = [](const std::string& value) { return suspect_timeout("a = 1; evs.suspect_timeout = " + value); };
  EXPECT_EQ(of("PT5S; evs.use_aggregate = true"), 5s);
  EXPECT_EQ(of("PT7.5S"), 7500ms);
  EXPECT_EQ(of("PT1M30S;"), 90s);
  EXPECT_EQ(of("PT0.501S"), 5s) << "during a failover";
  for (const char* other : {"", "PT", "P1D", "PT5", "PT0S", "PTnanS"}) EXPECT_EQ(of(other), std::nullopt) << other;
}

}  // namespace
}  // namespace plan::watch
