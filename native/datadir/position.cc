#include "datadir/position.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <sys/stat.h>

#include <iomanip>
#include <sstream>

#include "base/files.h"
#include "datadir/directory.h"
#include "datadir/lines.h"

namespace plan::datadir {
namespace {

// As `stat -c '%i %s %.9Y %.9Z'` prints it
std::optional<std::string> stamp_of_redo_log(const std::filesystem::path& datadir) {
  struct stat log {};
  if (::lstat((datadir / "ib_logfile0").c_str(), &log) != 0) return std::nullopt;
  std::ostringstream stamp;
  stamp << log.st_ino << ' ' << log.st_size << std::setfill('0');
  for (const timespec& time : {log.st_mtim, log.st_ctim})
    stamp << ' ' << time.tv_sec << '.' << std::setw(9) << time.tv_nsec;
  return stamp.str();
}

}  // namespace

bool is_state_uuid(std::string_view text) {
  if (text.size() != kZeroUuid.size() || text == kZeroUuid) return false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (kZeroUuid[i] == '-' ? text[i] != '-' : !absl::ascii_isxdigit(static_cast<unsigned char>(text[i]))) return false;
  }
  return true;
}

Position parse_position(const std::string& text) {
  const std::vector<std::string> parts = absl::StrSplit(text, absl::ByAnyChar(":,"));
  Position position{parts.front()};
  if (parts.size() < 2 || !absl::SimpleAtoi(parts[1], &position.seqno) || position.seqno < 0) position.seqno = -1;
  return position;
}

std::optional<std::string> recovered_position(const std::string& log) {
  constexpr std::string_view kLead = "WSREP: Recovered position:";
  const auto start = log.rfind(kLead);
  if (start == std::string::npos) return std::nullopt;
  const auto words = words_of(lines_of(log.substr(start + kLead.size())).front());
  return words.empty() ? std::nullopt : std::optional(words.front());
}

void remember_position(const std::filesystem::path& run_directory, const std::filesystem::path& datadir,
                       const std::string& position) {
  const auto stamp = stamp_of_redo_log(datadir);
  if (!stamp) return;
  const Status written =
      write_atomically(run_directory / "position", position + "\n" + *stamp + "\n", {.sync = Sync::none, .mode = 0644});
  if (!written) throw FileError(written.error().message, errno);
}

std::optional<std::string> remembered_position(const std::filesystem::path& run_directory,
                                               const std::filesystem::path& datadir) {
  const auto lines = complete_lines_of(read_file(run_directory / "position").value_or(""));
  if (lines.size() < 2 || lines[0].empty() || lines[1] != stamp_of_redo_log(datadir)) return std::nullopt;
  return lines[0];
}

}  // namespace plan::datadir
