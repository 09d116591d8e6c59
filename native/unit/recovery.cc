#include "unit/recovery.h"

#include <absl/strings/numbers.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <csignal>

#include "base/files.h"
#include "datadir/lines.h"
#include "datadir/position.h"
#include "unit/environment.h"

namespace plan::unit {
namespace {

// Finds two seconds of processor time without disk I/O. A shutdown that writes its pages, or waits for the disk, may
// take its time.
class SpinDetector {
 public:
  explicit SpinDetector(pid_t pid) : process_("/proc/" + std::to_string(pid)) {}

  bool is_spinning() {
    const std::string status = read_file(process_ + "/stat").value_or("");
    const auto fields = datadir::words_of(status.substr(status.rfind(')') + 1));
    long user = 0, system = 0;
    if (fields.size() < 13 || !absl::SimpleAtoi(fields[11], &user) || !absl::SimpleAtoi(fields[12], &system))
      return false;
    if (std::string now = disk_counters(); now != disk_counters_) {
      disk_counters_ = std::move(now);
      ticks_at_last_io_ = user + system;
    }
    return user + system - ticks_at_last_io_ >= 2 * ::sysconf(_SC_CLK_TCK);
  }

 private:
  [[nodiscard]] std::string disk_counters() const {
    std::string counters;
    for (const std::string& line : datadir::lines_of(read_file(process_ + "/io").value_or(""))) {
      if (line.find("_bytes") != std::string::npos) counters += line;
    }
    return counters;
  }

  std::string process_;
  std::optional<std::string> disk_counters_;
  long ticks_at_last_io_ = 0;
};

}  // namespace

int run_recovery(const Words& command, const std::function<void(std::string_view)>& use) {
  constexpr int kCheckMilliseconds = 500;
  const Child server = spawn(command);
  SpinDetector detector(server.pid());
  std::string log;
  std::array<char, 16384> chunk{};
  for (pollfd output{server.output(), POLLIN, 0};;) {
    if (::poll(&output, 1, kCheckMilliseconds) > 0) {
      const ssize_t count = TEMP_FAILURE_RETRY(::read(server.output(), chunk.data(), chunk.size()));
      if (count <= 0) return server.wait();
      use({chunk.data(), static_cast<std::size_t>(count)});
      log.append(chunk.data(), static_cast<std::size_t>(count));
    } else if (datadir::recovered_position(log) && detector.is_spinning()) {
      ::kill(server.pid(), SIGKILL);
      [[maybe_unused]] const int code_of_kill = server.wait();
      say("mariadbd has found its position, but did not end, and was killed");
      return 0;
    }
  }
}

}  // namespace plan::unit
