#include "watch/health/check_log.h"

#include <fstream>
#include <iterator>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

using testing::HasSubstr;
using testing::Not;

class CheckLogTest : public testing::Test {
 protected:
  void check(const std::string& address, bool available, int at_ms) {
    log_.record(address, available, CheckLog::Clock::time_point(std::chrono::milliseconds(at_ms)));
  }

  [[nodiscard]] std::string written() const {
    std::ifstream file(directory_.file("checks.json"));
    return {std::istreambuf_iterator<char>(file), {}};
  }

 private:
  orchestrator::TemporaryDirectory directory_;
  CheckLog log_{directory_.file("checks.json")};
};

TEST_F(CheckLogTest, CountsEqualAnswersOfEachPeer) {
  check("192.0.2.1", true, 1000);
  check("192.0.2.1", false, 2000);
  check("192.0.2.2", true, 2500);
  check("192.0.2.1", false, 3000);
  EXPECT_EQ(written(), R"([{"address":"192.0.2.1","available":false,"answers":2,"since_ms":2000,"last_ms":3000,)"
                       R"("interval_ms":1000},{"address":"192.0.2.2","available":true,"answers":1,"since_ms":2500,)"
                       R"("last_ms":2500,"interval_ms":0}])");
}

TEST_F(CheckLogTest, KeepsTheIntervalOfChecksThatComeInPairs) {
  for (const int at_ms : {1000, 1001, 5000, 5001}) check("192.0.2.1", true, at_ms);
  EXPECT_THAT(written(), HasSubstr(R"("interval_ms":1999)"));
}

TEST_F(CheckLogTest, DropsThePeerThatHasBeenSilentLongest) {
  for (int peer = 0; peer < static_cast<int>(CheckLog::kMaxPeers); ++peer) check(std::to_string(peer), true, peer);
  check("0", true, 1000);
  check("new", true, 1001);
  EXPECT_THAT(written(), HasSubstr(R"("0")"));
  EXPECT_THAT(written(), HasSubstr(R"("new")"));
  EXPECT_THAT(written(), Not(HasSubstr(R"("1")")));
}

}  // namespace
}  // namespace plan::watch
