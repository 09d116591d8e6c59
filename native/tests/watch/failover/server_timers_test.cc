#include "watch/failover/server_timers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace plan::watch {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// The last mention of an option counts.
ProviderOptions defaults_but(const std::string& changed) {
  const std::string defaults = "evs.auto_evict = 0; evs.inactive_check_period = PT0.5S; evs.inactive_timeout = PT15S; "
                               "evs.join_retrans_period = PT1S; evs.keepalive_period = PT1S; "
                               "evs.suspect_timeout = PT5S; ";
  const std::vector<std::string> row{"wsrep_provider_options", defaults + changed};
  return ProviderOptions({row});
}

TEST(ServerTimers, AUsersOwnTimersWin) {
  EXPECT_EQ(foreign_option(defaults_but("gcache.size = 1G")), std::nullopt);
  for (const std::string name : {"evs.inactive_check_period", "evs.inactive_timeout", "evs.join_retrans_period",
                                 "evs.keepalive_period", "evs.suspect_timeout"}) {
    const ProviderOptions options = defaults_but(name + " = PT0.1S");
    EXPECT_EQ(foreign_option(options), name);
    EXPECT_THAT(timer_repairs(options), IsEmpty());
  }
  EXPECT_EQ(foreign_option(defaults_but("evs.auto_evict = OFF")), std::nullopt);
  EXPECT_EQ(foreign_option(defaults_but("evs.auto_evict = 5")), "evs.auto_evict");
}

TEST(ServerTimers, ATimeoutIsShortOnlyWithinTheQuickPace) {
  const ProviderOptions options = defaults_but("");
  EXPECT_THAT(timer_changes(options, Timers::usual, Timers::short_suspect),
              ElementsAre(HasSubstr("join_retrans_period=PT0.101S"), HasSubstr("keepalive_period=PT0.101S"),
                          HasSubstr("suspect_timeout=PT0.501S")));
  EXPECT_THAT(timer_changes(options, Timers::short_suspect, Timers::usual),
              ElementsAre(HasSubstr("suspect_timeout=PT5S"), HasSubstr("keepalive_period=PT1S"),
                          HasSubstr("join_retrans_period=PT1S")));
  EXPECT_THAT(timer_changes(options, Timers::short_suspect, Timers::short_inactive),
              ElementsAre(HasSubstr("suspect_timeout=PT5S"), HasSubstr("inactive_timeout=PT0.501S")));
}

// Each change of a timeout postpones Galera's check.
TEST(ServerTimers, NothingIsSetTwice) {
  EXPECT_THAT(timer_changes(defaults_but(""), Timers::short_suspect, Timers::short_suspect), IsEmpty());
}

TEST(ServerTimers, RepairsWhatAnEpisodeHasLeft) {
  EXPECT_THAT(timer_repairs(defaults_but("evs.keepalive_period = PT0.101S; evs.suspect_timeout = PT0.501S")),
              ElementsAre(HasSubstr("suspect_timeout=PT5S"), HasSubstr("keepalive_period=PT1S")));
}

}  // namespace
}  // namespace plan::watch
