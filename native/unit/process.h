// Runs other programs. galera-unit has one thread, so it may fork.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/descriptor.h"

namespace plan::unit {

using Words = std::vector<std::string>;

[[nodiscard]] inline Words operator+(Words first, const Words& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

// A child process whose standard output can be read
class Child {
 public:
  // `body` runs in the child, and returns its exit code.
  explicit Child(const std::function<int()>& body);

  [[nodiscard]] pid_t pid() const { return pid_; }
  [[nodiscard]] int output() const { return output_.get(); }
  // The exit code, or 128 and the signal
  [[nodiscard]] int wait() const;

 private:
  pid_t pid_ = -1;
  Descriptor output_;
};

struct RunOptions {
  // Otherwise errors go to the unit's log.
  bool captures_errors = true;
  std::filesystem::path directory = {};
  std::string input = {};
};

struct Finished {
  int code = 0;
  std::string output;

  [[nodiscard]] bool ok() const { return code == 0; }
};

// A program that cannot be run ends with 127, and its output has the cause.
[[nodiscard]] Child spawn(const Words& command, const RunOptions& options = {});
[[nodiscard]] Finished run(const Words& command, const RunOptions& options = {});

// Replaces this process. Throws Failure if it cannot.
[[noreturn]] void execute(const Words& command);

[[nodiscard]] std::optional<std::string> find_in_path(const std::string& program);

}  // namespace plan::unit
