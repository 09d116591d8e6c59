#include "simulator/ways_out.h"

#include <filesystem>
#include <fstream>
#include <sstream>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::simulator {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kSeeds = 200;
#else
constexpr std::uint64_t kSeeds = 20;     // under the sanitizers; plan-simulator runs as many as you like
#endif

TEST(WaysOut, FollowingTheMessagesEndsInAWholeCluster) {
  const auto plans = load_plans(PLAN_MODULE_ROOT).value();
  std::size_t deeds = 0;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    const auto found = find_way_out(plans, seed);
    EXPECT_EQ(found.problem, "") << "plan-simulator --ways-out --seed " << seed << " --trace";
    deeds += found.deeds;
  }
  EXPECT_GT(deeds, 0U);
}

// The same plans, but for some words in them.
Plans plans_with(const std::string& words, const std::string& others) {
  const orchestrator::TemporaryDirectory module;
  std::size_t changed = 0;
  for (const char* folder : {"plans", "types"}) {
    std::filesystem::copy(std::filesystem::path(PLAN_MODULE_ROOT) / folder, module.path() / folder, std::filesystem::copy_options::recursive);
    for (const auto& file : std::filesystem::recursive_directory_iterator(module.path() / folder)) {
      if (!file.is_regular_file()) continue;
      std::ostringstream read;
      read << std::ifstream(file.path()).rdbuf();
      std::string text = read.str();
      for (auto at = text.find(words); at != std::string::npos; at = text.find(words, at + others.size())) {
        text.replace(at, words.size(), others);
        ++changed;
      }
      std::ofstream(file.path()) << text;
    }
  }
  EXPECT_GT(changed, 0U) << words;
  return load_plans(module.path().string()).value();
}

// Whether some state is told as one without a way out, in these words. `first`: a seed from which on it does not take long.
bool finds(const Plans& plans, const std::string& problem, std::uint64_t first = 1) {
  for (std::uint64_t seed = first; seed < first + 200; ++seed) {
    if (find_way_out(plans, seed).problem.find(problem) != std::string::npos) return true;
  }
  return false;
}

// A member that is gone for good: nothing but an exclusion helps.
TEST(WaysOut, AMessageThatDoesNotNameTheCommandIsFound) {
  EXPECT_TRUE(finds(plans_with("'puppet galera exclude ${title} MEMBER' shows", "look at the documentation, which tells"), "no way out", 31));
}

TEST(WaysOut, ACommandThatNobodyKnowsIsFound) {
  EXPECT_TRUE(finds(plans_with("puppet galera exclude ${title} MEMBER", "puppet galera dismiss ${title} MEMBER"),
                    "nobody knows what to do with 'puppet galera dismiss cluster_1 MEMBER'"));
}

}  // namespace
}  // namespace plan::simulator
