#include "watch/system/systemd.h"

#include <poll.h>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/watch/fake_systemd.h"

namespace plan::watch {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class SystemdTest : public testing::Test {
 protected:
  void SetUp() override {
    auto connected = Systemd::connect();
    ASSERT_TRUE(connected.ok()) << connected.error().message;
    systemd_ = std::move(*connected);
  }

  FakeSystemd fake_;
  std::unique_ptr<Systemd> systemd_;
};

TEST_F(SystemdTest, ReadsTheUnit) {
  fake_.set({.active_state = "active", .sub_state = "running", .result = "success", .main_pid = 42, .ran = true});
  const auto unit = systemd_->look("mariadb.service");
  ASSERT_TRUE(unit.ok()) << unit.error().message;
  EXPECT_EQ(unit->active_state, "active");
  EXPECT_EQ(unit->sub_state, "running");
  EXPECT_EQ(unit->result, "success");
  EXPECT_EQ(unit->main_pid, 42);
  EXPECT_EQ(unit->invocation, "0aff");
  EXPECT_TRUE(unit->ran);
  EXPECT_FALSE(unit->job);
}

TEST_F(SystemdTest, IsToldOfChanges) {
  ASSERT_TRUE(systemd_->follow("mariadb.service").ok());
  EXPECT_FALSE(*systemd_->take_changes());
  fake_.set({.active_state = "failed"});
  pollfd bus{systemd_->descriptor(), POLLIN, 0};
  ASSERT_EQ(::poll(&bus, 1, 20'000), 1);
  EXPECT_TRUE(*systemd_->take_changes());
  EXPECT_FALSE(*systemd_->take_changes());
}

TEST_F(SystemdTest, StartsAProgramOnceAtATime) {
  const std::vector<std::string> command{"/usr/bin/puppet", "agent", "--ssldir=/a b"};
  ASSERT_TRUE(systemd_->run("agent.service", "A run", command).ok());
  ASSERT_EQ(fake_.started().size(), 1U);
  EXPECT_EQ(fake_.started()[0].unit, "agent.service");
  EXPECT_EQ(fake_.started()[0].command, command);
  EXPECT_EQ(systemd_->run("agent.service", "A run", command).error().code, "unit.exists");
}

TEST_F(SystemdTest, SaysThatTheBusIsGone) {
  ASSERT_TRUE(systemd_->follow("mariadb.service").ok());
  fake_.disconnect();
  pollfd bus{systemd_->descriptor(), POLLIN, 0};
  ASSERT_EQ(::poll(&bus, 1, 20'000), 1);
  const auto changes = systemd_->take_changes();
  ASSERT_FALSE(changes.ok());
  EXPECT_THAT(changes.error().message, HasSubstr("is lost"));
}

}  // namespace
}  // namespace plan::watch
