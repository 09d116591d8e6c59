#include "datadir/gcache_file.h"

#include <array>
#include <sstream>
#include <vector>

#include <gtest/gtest.h>

namespace plan::datadir {
namespace {

// The headers are those of Galera 26.4.23 for a buffer of 240 bytes.
std::optional<std::int64_t> end_of_ring(const std::vector<std::int64_t>& seqnos, char rest = '\0',
                                        std::string bytes = "Version: 2\nGID: 9050fa01\nsynced: 0\n\n") {
  bytes.resize(1280);
  for (const std::int64_t seqno : seqnos) {
    const std::array<std::int64_t, 30> buffer{seqno, 0x5647c681b1c0, 0x00010001000000f0};
    bytes.append(reinterpret_cast<const char*>(buffer.data()), sizeof buffer);
  }
  std::istringstream file(bytes + std::string(100, rest));
  return end_of_crashed_gcache(file);
}

TEST(GcacheFile, EndsAtItsHighestSeqno) { EXPECT_EQ(end_of_ring({-1, 33, 35, 34, 0}), 35); }

TEST(GcacheFile, HasNoKnownEndInAnyDoubt) {
  EXPECT_EQ(end_of_ring({}), std::nullopt);
  EXPECT_EQ(end_of_ring({33}, 'x'), std::nullopt);
  EXPECT_EQ(end_of_ring({33}, '\0', "Version: 2\nsynced: 1\n"), std::nullopt);
  EXPECT_EQ(end_of_ring({33}, '\0', "Version: 3\nsynced: 0\n"), std::nullopt);
}

}  // namespace
}  // namespace plan::datadir
