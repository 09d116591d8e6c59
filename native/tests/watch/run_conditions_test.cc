#include "watch/runs/run_conditions.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

std::string fingerprint_of(Server server, const Answer& answer = {}) {
  Seen seen;
  seen.server = server;
  seen.answer = answer;
  RunConditions conditions("");
  conditions.observe(seen);
  return conditions.fingerprint();
}

TEST(RunConditions, StayTheSameInACrashLoop) {
  EXPECT_EQ(fingerprint_of(Server::starting), fingerprint_of(Server::failed));
  EXPECT_EQ(fingerprint_of(Server::running, {.cluster_status = "Primary", .cluster_size = 3}),
            fingerprint_of(Server::failed));
}

TEST(RunConditions, ChangeWhenAServerThatIsCutOffFindsAnotherOrEnds) {
  const auto alone = fingerprint_of(Server::running, {.cluster_status = "non-Primary", .cluster_size = 1});
  EXPECT_NE(alone, fingerprint_of(Server::running, {.cluster_status = "non-Primary", .cluster_size = 2}));
  EXPECT_NE(alone, fingerprint_of(Server::failed));
}

}  // namespace
}  // namespace plan::watch
