#include "unit/transfer_log.h"

#include <array>
#include <regex>

#include "datadir/lines.h"

namespace plan::unit {
namespace {

// std::regex needs stack for each character of a match, and a line may quote a statement of any length.
bool search(const std::string& line, std::smatch& found, const std::regex& pattern) {
  constexpr std::size_t kLongestLine = 1000;
  return std::regex_search(
      line.begin(), line.begin() + static_cast<std::ptrdiff_t>(std::min(line.size(), kLongestLine)), found, pattern);
}

}  // namespace

std::optional<TransferFailure> find_transfer_failure(const std::string& log) {
  static const std::regex request(R"(requested state transfer .* Selected [0-9.]+ \(([^)]*)\))");
  static const std::regex success("SST received: [0-9a-f-]+:[0-9]");
  static const std::regex error(
      R"((socat\[[0-9]+\] E |\b(mbstream|rsync|rm): |WSREP_SST: \[ERROR\]|Donor does not know|)"
      "Error while getting data|State transfer to .* failed).*");
  TransferFailure failure;
  bool was_joiner = false;
  std::smatch found;
  for (const std::string& line : datadir::lines_of(log)) {
    if (search(line, found, success)) return std::nullopt;
    if (!was_joiner && search(line, found, request)) failure.donor = found[1];
    was_joiner |= line.find("Shifting PRIMARY -> JOINER") != std::string::npos;
    if (failure.error.empty() && search(line, found, error)) failure.error = found[0];
  }
  failure.is_on_donor = failure.error.starts_with("State transfer to");
  return was_joiner ? std::optional(failure) : std::nullopt;
}

std::string since_last_start(const std::string& log) {
  static const std::regex start("starting .* as process [0-9]", std::regex::icase);
  std::string rest;
  std::smatch found;
  for (const std::string& line : datadir::lines_of(log)) {
    if (search(line, found, start)) rest.clear();
    rest += line + "\n";
  }
  return rest;
}

const char* cause_of(const std::string& error) {
  constexpr std::array<std::pair<const char*, const char*>, 12> kCauses{{
      {"Too many connections", "connections"},
      {"Access denied", "account"},
      {"SET PASSWORD", "account"},
      {"has expired", "account"},
      {"not paused", "account"},
      {"Too many open files", "open_files"},
      {"error number 24 ", "open_files"},
      {"kept the copy from its lock", "statement"},
      {"No space left", "disk_full"},
      {"error number 28 ", "disk_full"},
      {"only able to copy log", "redo_log"},
      {"overwritten", "redo_log"},
  }};
  for (const auto& [words, cause] : kCauses) {
    if (error.find(words) != std::string::npos) return cause;
  }
  return error.empty() || error.starts_with("State transfer to") || error.starts_with("socat") ? "connection" : "other";
}

}  // namespace plan::unit
