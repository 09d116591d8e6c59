#include "watch/writer/stop_notice.h"

#include <filesystem>
#include <fstream>
#include <thread>

#include <boost/json/parse.hpp>

#include "base/files.h"

namespace plan::watch {
namespace {

namespace fs = std::filesystem;

constexpr const char* kNoticeFile = "/stopping";
constexpr std::chrono::seconds kUntilUrgent{5};
constexpr std::chrono::seconds kNoticeLifetime{30};
constexpr std::chrono::seconds kStatusLifetime{3};  // the watcher writes it each second
constexpr std::chrono::milliseconds kStatusPoll{50};

bool is_newer_than(const fs::path& file, std::chrono::seconds age) {
  std::error_code missing;
  const auto written = fs::last_write_time(file, missing);
  return !missing && std::chrono::abs(fs::file_time_type::clock::now() - written) < age;
}

std::string first_word_of(const std::string& file) {
  std::string word;
  std::ifstream(file) >> word;
  return word;
}

std::string text_at(const boost::json::value& document, const char* pointer) {
  boost::json::error_code missing;
  const auto* found = document.find_pointer(pointer, missing);
  return found != nullptr && found->is_string() ? std::string(found->get_string()) : "";
}

// Empty unless a working watcher reports that its server is the writer.
std::string invocation_of_writer(const std::string& runs) {
  std::error_code failed;
  for (fs::directory_iterator one(runs, failed), end; !failed && one != end; one.increment(failed)) {
    if (one->path().extension() != ".status" || !is_newer_than(one->path(), kStatusLifetime)) continue;
    boost::json::error_code invalid;
    const auto status = boost::json::parse(read_file(one->path()).value_or(""), invalid);
    const std::string role = text_at(status, "/seen/writer");
    if (role == "writer" || role == "leaving") return text_at(status, "/seen/invocation");
  }
  return "";
}

}  // namespace

std::optional<StopNotice> read_stop_notice(const std::string& runs) {
  const std::string file = runs + kNoticeFile;
  if (!is_newer_than(file, kNoticeLifetime)) return std::nullopt;
  return StopNotice{first_word_of(file), !is_newer_than(file, kUntilUrgent)};
}

bool hand_over_before_stop(const std::string& runs, std::chrono::milliseconds limit) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  const std::string invocation = invocation_of_writer(runs);
  if (invocation.empty() || invocation == first_word_of(runs + "/stop-at-once")) return true;
  // In a shutdown, the units of the server and of the watcher both call this.
  const auto notice = read_stop_notice(runs);
  const bool is_announced = notice && notice->invocation == invocation;
  if (!is_announced && !(std::ofstream(runs + kNoticeFile) << invocation << std::endl)) return false;
  while (invocation_of_writer(runs) == invocation) {
    if (std::chrono::steady_clock::now() >= deadline) return false;
    std::this_thread::sleep_for(kStatusPoll);
  }
  return true;
}

}  // namespace plan::watch
