#include "watch/health/fence_witness.h"

#include <unistd.h>

#include <fstream>

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

TEST(FenceWitness, ConfirmsOnlyARecentCheckOfThatBackup) {
  const std::filesystem::path directory = testing::TempDir() + "fence-" + std::to_string(::getpid());
  std::filesystem::create_directories(directory / "fence-open-");
  std::ofstream(directory / "fence-open-nightly").close();
  EXPECT_EQ(answer_about_fence("nightly", directory).state, "fence-open");
  EXPECT_EQ(answer_about_fence("weekly", directory).state, "");
  EXPECT_EQ(answer_about_fence("/../fence-open-nightly", directory).state, "");
  std::filesystem::last_write_time(directory / "fence-open-nightly",
                                   std::chrono::file_clock::now() - std::chrono::minutes(1));
  EXPECT_EQ(answer_about_fence("nightly", directory).state, "");
  std::filesystem::remove_all(directory);
}

}  // namespace
}  // namespace plan::watch
