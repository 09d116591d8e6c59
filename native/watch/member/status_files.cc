#include "watch/member/status_files.h"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include <boost/json/serialize.hpp>

#include "base/files.h"
#include "values/json.h"

namespace plan::watch {
namespace {

namespace fs = std::filesystem;
namespace json = boost::json;

constexpr int kMaxDepth = 8;

bool is_name(const std::string& name) {
  const auto printable = [](char one) { return one > ' ' && one <= '~' && one != '"'; };
  return !name.starts_with('.') && !name.starts_with('_') && std::ranges::all_of(name, printable);
}

// Jobs come first, because an operator's command waits for them.
std::vector<std::string> names_in(const std::string& directory) {
  std::vector<std::string> names;
  std::error_code error;  // most members have no such directory
  for (fs::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    std::error_code gone;
    std::string name = entry->path().stem();
    if (entry->path().extension() == ".json" && is_name(name) && entry->is_regular_file(gone)) {
      names.push_back(std::move(name));
    }
  }
  std::ranges::sort(names);
  std::stable_partition(names.begin(), names.end(), [](const std::string& name) { return name.starts_with("job"); });
  return names;
}

// Plans have no integers above 2^63 - 1, and a key `__ptype` would make the value one of Puppet's rich data.
bool is_plain(const json::value& value) {
  if (const auto* array = value.if_array()) return std::ranges::all_of(*array, is_plain);
  if (const auto* object = value.if_object()) {
    return std::ranges::all_of(
        *object, [](const auto& entry) { return !entry.key().ends_with("__ptype") && is_plain(entry.value()); });
  }
  return !value.is_uint64();
}

Result<json::object> parse(const std::string& text) {
  if (text.size() > StatusFiles::kMaxFileBytes) return Error{"status", "it is larger than 16 KiB"};
  const auto value = values::parse_json(text, StatusFiles::kMaxFileBytes, kMaxDepth);
  if (!value) return value.error();
  if (!value->is_object() || !is_plain(*value)) return Error{"status", "it is not a plain JSON object"};
  return value->get_object();
}

// "" if there is no such process. In a container, sandboxed services such as this one see another id than the others.
std::string boot_id_seen_by(std::int64_t pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/root/proc/sys/kernel/random/boot_id");
  std::string id;
  std::getline(file, id);
  return id;
}

void check_process(json::object& status) {
  auto* field = status.if_contains("process");
  auto* process = field == nullptr ? nullptr : field->if_object();
  if (process == nullptr) return;
  const auto* pid = process->if_contains("pid");
  const auto* boot = process->if_contains("boot_id");
  if (pid == nullptr || !pid->is_int64() || boot == nullptr || !boot->is_string()) return;
  const bool alive = !boot->get_string().empty() && boot->get_string() == boot_id_seen_by(pid->get_int64());
  (*process)["alive"] = alive;
}

}  // namespace

StatusFiles::StatusFiles(std::string directory) : directory_(std::move(directory)) {}

json::object StatusFiles::read() {
  json::object all;
  std::size_t bytes = 0;
  std::string warning;
  for (const std::string& name : names_in(directory_)) {
    const std::string path = directory_ + "/" + name + ".json";
    const auto text = read_file(path, kMaxFileBytes + 1);
    if (!text && errno == ENOENT) continue;  // removed meanwhile
    auto status = parse(text.value_or(""));
    const std::size_t size = status ? json::serialize(*status).size() : 0;
    if (status && all.size() < kMaxFiles && bytes + size <= kMaxTotalBytes) {
      bytes += size;
      check_process(all[name].emplace_object() = std::move(status).value());
    } else if (warning.empty()) {
      warning = path + " is not reported: " + (status ? "the limit is 32 files and 64 KiB" : status.error().message);
    }
  }
  if (warning.empty()) {
    skipped_.over();
  } else {
    skipped_.say(Level::warning, warning);
  }
  return all;
}

}  // namespace plan::watch
