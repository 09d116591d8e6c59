#include "watch/meters/start_counter.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

TEST(StartCounter, CountsEachFailedStartOnceUntilTheServerRuns) {
  StartCounter counter;
  for (const bool transferring : {false, true, true}) {
    counter.observe(Server::starting, transferring);
    for (const auto server : {Server::starting, Server::stopping, Server::failed, Server::failed}) {
      counter.observe(server, false);
    }
  }
  EXPECT_EQ(counter.observe(Server::starting, true), (FailedStarts{3, 2}));
  EXPECT_EQ(counter.observe(Server::running, false), FailedStarts{});
  EXPECT_EQ(counter.observe(Server::failed, false), FailedStarts{}) << "a crash is no failed start";
}

}  // namespace
}  // namespace plan::watch
