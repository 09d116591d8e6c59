#include "unit/failed_transfers.h"

#include <absl/strings/ascii.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <iomanip>
#include <sstream>

#include "base/files.h"
#include "datadir/data_files.h"
#include "datadir/server_program.h"
#include "unit/environment.h"
#include "unit/server_settings.h"
#include "unit/transfer_log.h"

namespace plan::unit {
namespace {

constexpr std::time_t kLongestWaitSeconds = 600;

// The watcher reports this file to plans/cluster/status/health.plan.
std::filesystem::path status_file() { return state_directory() / "status/transfer.json"; }

std::filesystem::path attempts_file() { return run_directory() / "failed-transfers"; }

struct Attempts {
  int failures = 0;  // in a row
  std::time_t next = 0;
};

Attempts read_attempts() {
  Attempts attempts;
  std::istringstream(read_file(attempts_file()).value_or("")) >> attempts.failures >> attempts.next;
  return attempts;
}

void replace(const std::filesystem::path& file, const std::string& content, mode_t mode) {
  ::umask(mode == 0600 ? 077 : 022);
  std::filesystem::create_directories(file.parent_path());
  const Status written = write_atomically(file, content, {.sync = Sync::none, .mode = mode});
  if (!written) throw Failure(written.error().message);
}

std::string end_of_error_log(const datadir::Directory& datadir, const std::string& name) {
  constexpr off_t kMostBytes = 1 << 20;
  std::error_code missing;
  if (!std::filesystem::is_regular_file(datadir.path() / name, missing)) return "";
  // As a path, so that it is read with the rights of the server's account.
  const Descriptor file = datadir.open((datadir.path() / name).native());
  if (!file.valid()) return "";
  ::lseek(file.get(), std::max<off_t>(0, ::lseek(file.get(), 0, SEEK_END) - kMostBytes), SEEK_SET);
  return since_last_start(datadir::read_from(file, name, kMostBytes));
}

std::string log_of_this_start(const datadir::Directory& datadir, const datadir::Options& options) {
  [[maybe_unused]] const Finished flushed = run({"timeout", "5", "journalctl", "--sync"});
  const std::string journal = run({"journalctl", "--quiet", "--output=cat", "--lines=50000",
                                   "_SYSTEMD_INVOCATION_ID=" + variable("INVOCATION_ID")})
                                  .output;
  // The server adds .err to a name without an extension.
  const std::string host = host_name();
  const auto name = datadir::last_value(options, "log_error");
  return journal + (name ? end_of_error_log(datadir, *name) : "") +
         end_of_error_log(datadir, name.value_or(host.substr(0, host.find('.'))) + ".err");
}

// files/mariadb-backup-for-sst leaves its errors in these files. The donor's comes with the stream.
void take_error_of_wrapper(const datadir::Directory& datadir, TransferFailure& failure) {
  for (const std::string_view name :
       {"./.sst/galera-schema-changed", "./galera-schema-changed", "./galera-transfer-error"}) {
    const std::string error(absl::StripTrailingAsciiWhitespace(datadir.read(name, 2000).value_or("")));
    datadir.remove(name);
    if (error.empty()) continue;
    failure.error = error;
    failure.is_on_donor = name.ends_with("schema-changed");
    return;
  }
}

std::string in_one_line(std::string text) {
  std::ranges::replace_if(
      text, [](char byte) { return !absl::ascii_isprint(static_cast<unsigned char>(byte)); }, ' ');
  return text;
}

std::string as_json(const TransferFailure& failure, int failures, std::time_t delay) {
  constexpr std::size_t kLongestText = 400;
  std::ostringstream json;
  json << R"({"failures":)" << failures << R"(,"delay_seconds":)" << delay << R"(,"side":)"
       << std::quoted(failure.is_on_donor ? "donor" : "joiner") << R"(,"donor":)"
       << std::quoted(in_one_line(failure.donor.substr(0, kLongestText))) << R"(,"cause":)"
       << std::quoted(cause_of(failure.error)) << R"(,"error":)"
       << std::quoted(in_one_line(failure.error.substr(0, kLongestText))) << "}\n";
  return json.str();
}

}  // namespace

void record_failed_transfer() {
  std::filesystem::remove(status_file());  // this start may have failed for another reason
  const std::string program = server_program();
  const datadir::Options options = ask_options(program, {});
  const datadir::Directory datadir(datadir::datadir_of(program, options));
  if (!datadir.open(datadir::kJoining).valid()) return;  // it had started
  auto failure = find_transfer_failure(log_of_this_start(datadir, options));
  if (!failure) return;
  take_error_of_wrapper(datadir, *failure);
  const int failures = read_attempts().failures + 1;
  const std::time_t delay = failures < 2 ? 0 : failures < 8 ? 15 << (failures - 2) : kLongestWaitSeconds;
  replace(attempts_file(), std::to_string(failures) + " " + std::to_string(std::time(nullptr) + delay) + "\n", 0644);
  replace(status_file(), as_json(*failure, failures, delay), 0600);
  say(std::string("the state transfer has failed on the ") + (failure->is_on_donor ? "donor: " : "joiner: ") +
      in_one_line(failure->error));
}

void forget_failed_transfers() {
  for (const auto& file : {attempts_file(), status_file()}) std::filesystem::remove(file);
}

// A longer wait means that the clock was set back.
std::chrono::seconds wait_before_next_transfer() {
  const std::time_t left = read_attempts().next - std::time(nullptr);
  return std::chrono::seconds(left > 0 && left <= kLongestWaitSeconds ? left : 0);
}

void wait_after_failed_transfers() {
  auto left = wait_before_next_transfer().count();
  if (left == 0) return;
  say(std::to_string(read_attempts().failures) + " state transfers have failed, so the next attempt waits " +
      std::to_string(left) + " s. A restart of this service begins it at once");
  while (left-- > 0 && !is_held()) ::sleep(1);
}

}  // namespace plan::unit
