#include "watch/recovery/gcache_syncer.h"

#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "watch/system/child_call.h"
#include "watch/system/log.h"

namespace plan::watch {
namespace {

// The file is opened each time, so that the watcher keeps neither a deleted gcache nor its file system in use. The
// server's account can put a pipe in its place.
std::error_code sync_when_due(const std::string& path, GcacheSchedule& schedule) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0) return {errno, std::generic_category()};
  const auto modified = std::chrono::seconds(status.st_mtim.tv_sec) + std::chrono::nanoseconds(status.st_mtim.tv_nsec);
  if (!schedule.is_due(modified, std::chrono::steady_clock::now())) return {};
  return call_in_child([&] {
    const int file = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    return file >= 0 && ::fdatasync(file) == 0;
  });
}

}  // namespace

bool GcacheSchedule::is_due(std::chrono::nanoseconds modified, Time now) {
  const bool has_paused = std::exchange(previous_, modified) == modified && modified != synced_;
  if (!has_paused && now < synced_at_ + kLongestInterval) return false;
  synced_ = modified;
  synced_at_ = now;
  return true;
}

struct GcacheSyncer::Target {
  std::mutex mutex;
  std::string file;
};

GcacheSyncer::GcacheSyncer() : target_(std::make_shared<Target>()) {
  std::thread(&GcacheSyncer::run, std::weak_ptr(target_)).detach();
}

void GcacheSyncer::follow(const std::string& file) {
  const std::lock_guard lock(target_->mutex);
  target_->file = file;
}

void GcacheSyncer::run(const std::weak_ptr<Target>& target) {
  const auto current_file = [&]() -> std::optional<std::string> {
    const auto shared = target.lock();
    if (!shared) return std::nullopt;
    const std::lock_guard lock(shared->mutex);
    return shared->file;
  };
  GcacheSchedule schedule;
  Topic failure;
  while (const auto file = current_file()) {
    if (const auto error = file->empty() ? std::error_code() : sync_when_due(*file, schedule)) {
      failure.say(Level::warning, "cannot sync " + *file + " (" + error.message() +
                                      "), so other members may need a full transfer after a power cut");
    }
    std::this_thread::sleep_for(GcacheSchedule::kPeriod);
  }
}

}  // namespace plan::watch
