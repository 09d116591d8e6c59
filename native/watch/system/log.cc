#include "watch/system/log.h"

#include <cstdlib>
#include <iostream>
#include <utility>

#include <sys/stat.h>
#include <unistd.h>

#include "base/printable.h"

namespace plan::watch {

namespace {

// systemd names device and inode of the stream that leads to the journal.
bool is_journal(int descriptor) {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat status {};
  return stream != nullptr && ::fstat(descriptor, &status) == 0 &&
         stream == std::to_string(status.st_dev) + ":" + std::to_string(status.st_ino);
}

}  // namespace

void say(Level level, std::string_view text) {
  std::string line = is_journal(STDERR_FILENO) ? "<" + std::to_string(static_cast<int>(level)) + ">" : std::string();
  line += printable(text, ' ');
  std::cerr << line + "\n" << std::flush;
}

std::string text_of(const Error& error) { return error.help.empty() ? error.message : error.message + "; " + error.help; }

void Topic::say(Level level, const std::string& text) {
  if (text == said_) return;
  watch::say(level, text);
  said_ = text;
}

void Topic::say(Level level, const std::string& what, const Error& error) {
  if (error.code == said_) return;
  watch::say(level, what + text_of(error));
  said_ = error.code;
}

bool Topic::over() { return !std::exchange(said_, {}).empty(); }

}  // namespace plan::watch
