#include "unit/process.h"

#include <absl/strings/str_split.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>

#include "base/files.h"
#include "datadir/directory.h"
#include "unit/environment.h"

namespace plan::unit {

Child::Child(const std::function<int()>& body) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) throw datadir::FileError("create", "a pipe");
  output_ = Descriptor(ends[0]);
  const Descriptor other_end(ends[1]);
  pid_ = ::fork();
  if (pid_ < 0) throw datadir::FileError("start", "a process");
  if (pid_ > 0) return;
  ::dup2(other_end.get(), STDOUT_FILENO);
  try {
    ::_exit(body());
  } catch (const std::exception& error) {
    say(error.what());
    ::_exit(127);
  }
}

int Child::wait() const {
  int status = 0;
  if (TEMP_FAILURE_RETRY(::waitpid(pid_, &status, 0)) < 0) throw datadir::FileError("wait for", "a process");
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

Child spawn(const Words& command, const RunOptions& options) {
  return Child([&]() -> int {
    if (options.captures_errors) ::dup2(STDOUT_FILENO, STDERR_FILENO);
    // A security policy lets mariadbd inherit /dev/null, but no file in memory.
    const Descriptor input(options.input.empty() ? ::open("/dev/null", O_RDONLY) : ::memfd_create("input", 0));
    if (!write_all(input.get(), options.input) || ::lseek(input.get(), 0, SEEK_SET) != 0) {
      throw datadir::FileError("prepare the input of", command.front());
    }
    ::dup2(input.get(), STDIN_FILENO);
    if (!options.directory.empty()) std::filesystem::current_path(options.directory);
    execute(command);
  });
}

Finished run(const Words& command, const RunOptions& options) {
  const Child child = spawn(command, options);
  auto output = read_all(child.output());
  if (!output) throw datadir::FileError("read the output of", command.front());
  return {child.wait(), *std::move(output)};
}

void execute(const Words& command) {
  std::vector<char*> arguments;
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  ::execvp(arguments.front(), arguments.data());
  throw Failure(datadir::FileError("run", command.front()).what());
}

std::optional<std::string> find_in_path(const std::string& program) {
  const Words folders = absl::StrSplit(variable("PATH"), ':', absl::SkipEmpty());
  for (const std::string& folder : folders) {
    std::string path = folder + "/" + program;
    if (::access(path.c_str(), X_OK) == 0) return path;
  }
  return std::nullopt;
}

}  // namespace plan::unit
