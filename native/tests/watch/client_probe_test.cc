// tools/test-probe tests the whole probe on a real server.
#include "watch/sql/client_probe.h"

#include <gtest/gtest.h>

#include "watch/duties/availability.h"

namespace plan::watch {
namespace {

Answer primary(const char* state) { return {.sql = Sql::ok, .cluster_status = "Primary", .local_state = state}; }

TEST(ClientProbe, ConnectsWhereOtherMachinesWould) {
  EXPECT_EQ(client_host("", "db1"), "db1");
  EXPECT_EQ(client_host("0.0.0.0", "192.0.2.1:4567"), "192.0.2.1");
  EXPECT_EQ(client_host("*", "[2001:db8::1]:4567"), "2001:db8::1");
  EXPECT_EQ(client_host("::", "2001:db8::1"), "2001:db8::1");
  EXPECT_EQ(client_host("127.0.0.1, 192.0.2.9", "192.0.2.1"), "192.0.2.9");
  EXPECT_EQ(client_host("192.0.2.9,192.0.2.1", "192.0.2.1"), "192.0.2.1");
  EXPECT_EQ(client_host("localhost,::1,127.0.0.1", "192.0.2.1"), std::nullopt);
}

TEST(ClientProbe, CreatesItsAccountOnlyOnASyncedMember) {
  EXPECT_TRUE(probe_target(1, primary("Synced")).value().may_create_account);
  EXPECT_FALSE(probe_target(1, primary("Donor/Desynced")).value().may_create_account);
  EXPECT_FALSE(probe_target(1, primary("Joined")));
}

TEST(ClientProbe, FailsTheHealthCheckOnlyWhenItIsRefused) {
  Seen seen{.server = Server::running, .answer = primary("Synced"), .boot_id = "", .invocation = ""};
  EXPECT_EQ(availability({seen}, {}).cause, "available");
  seen.probed.client.verdict = Verdict::refused;
  EXPECT_FALSE(availability({seen}, {}).available);
  EXPECT_EQ(availability({seen}, {}).cause, "fault");
}

}  // namespace
}  // namespace plan::watch
