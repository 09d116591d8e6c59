#include "watch/system/disk_space.h"

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

// The lab's row `health/log-disk-full` has a disk that is full.
TEST(DiskSpace, IsNotFullWithRoomOrWithoutALimitOrWhenUnknown) {
  const orchestrator::TemporaryDirectory directory;
  EXPECT_EQ(first_full({directory.path(), "/proc", directory.file("missing")}), std::nullopt);
}

}  // namespace
}  // namespace plan::watch
