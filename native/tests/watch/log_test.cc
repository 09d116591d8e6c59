#include "watch/system/log.h"

#include <functional>

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

std::string said(const std::function<void()>& talk) {
  testing::internal::CaptureStderr();
  talk();
  return testing::internal::GetCapturedStderr();
}

TEST(Log, BeginsNoLineForOthers) {
  EXPECT_EQ(said([] { say(Level::info, "the server said: a\nb\x1b[31m"); }), "the server said: a b [31m\n");
}

TEST(Log, SaysAThingOnceWhileItLasts) {
  Topic topic;
  const auto fail = [&](const char* code, const char* message) {
    return said([&] { topic.say(Level::warning, "no word: ", Error{code, message}); });
  };
  EXPECT_EQ(fail("refused", "after 0 ms"), "no word: after 0 ms\n");
  EXPECT_EQ(fail("refused", "after 1 ms"), "");
  EXPECT_EQ(fail("timeout", "after 9 s"), "no word: after 9 s\n");
  EXPECT_TRUE(topic.over());
  EXPECT_FALSE(topic.over());
  EXPECT_EQ(fail("timeout", "after 9 s"), "no word: after 9 s\n");
}

}  // namespace
}  // namespace plan::watch
