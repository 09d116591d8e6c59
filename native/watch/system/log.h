// What the watcher says: lines on standard error, with the journal's levels where that is the journal.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace plan::watch {

enum class Level : std::uint8_t { error = 3, warning = 4, info = 6 };

// What others wrote cannot begin a line of its own.
void say(Level level, std::string_view text);
[[nodiscard]] std::string text_of(const Error& error);

// Says a thing when it is new, and no second time while it lasts.
class Topic {
 public:
  void say(Level level, const std::string& text);
  // The same error may have other words each time, such as how long it took.
  void say(Level level, const std::string& what, const Error& error);
  // True when there was something to say before.
  bool over();

 private:
  std::string said_;
};

}  // namespace plan::watch
