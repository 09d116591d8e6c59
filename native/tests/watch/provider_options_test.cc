#include "watch/sql/provider_options.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

TEST(ProviderOptions, FindsAnOptionByItsWholeName) {
  constexpr const char* kAll =
      "evs.causal_keepalive_period = PT2S; evs.keepalive_period = PT1S; gcache.dir = /a b/; x = ";
  EXPECT_EQ(provider_option(kAll, "evs.keepalive_period"), "PT1S");
  EXPECT_EQ(provider_option(kAll, "gcache.dir"), "/a b/");
  EXPECT_EQ(provider_option(kAll, "x"), "");
  EXPECT_EQ(provider_option(kAll, "keepalive_period"), std::nullopt);
}

TEST(ProviderOptions, ReadsDurationsOfGaleraAndOfThePlugin) {
  using std::chrono::milliseconds;
  EXPECT_EQ(provider_duration("PT1M30.5S"), milliseconds(90'500));
  EXPECT_EQ(provider_duration("PT0.500999S"), milliseconds(501));
  EXPECT_EQ(provider_duration("7.500000"), milliseconds(7500));
  for (const char* other : {"", "PT", "PTS", "P1D", "PT5", "PT-1S", "PTnanS"}) {
    EXPECT_EQ(provider_duration(other), std::nullopt) << other;
  }
}

TEST(ProviderOptions, SetsTheVariableOfThePluginIfThereIsOne) {
  const std::vector<std::string> all{"wsrep_provider_options", "evs.suspect_timeout = PT5S; pc.weight = 1"};
  const std::chrono::milliseconds half(500);
  const ProviderOptions plain({all});
  EXPECT_EQ(plain.duration("evs.suspect_timeout"), 10 * half);
  EXPECT_EQ(plain.assignment("evs.suspect_timeout", half),
            "SET GLOBAL wsrep_provider_options = 'evs.suspect_timeout=PT0.5S'");

  const ProviderOptions plugin({all, {"wsrep_provider_evs_suspect_timeout", "3.000000"}, {"wsrep_provider_a_b", ""}});
  EXPECT_EQ(plugin.duration("evs.suspect_timeout"), 6 * half);
  EXPECT_EQ(plugin.assignment("evs.suspect_timeout", half), "SET GLOBAL wsrep_provider_evs_suspect_timeout = 0.5");
  EXPECT_EQ(plugin.assignment("a.b", "ON"), "SET GLOBAL wsrep_provider_a_b = 'ON'");
}

}  // namespace
}  // namespace plan::watch
