#include "watch/system/sync_probe.h"

#include <array>
#include <system_error>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "watch/system/child_call.h"

namespace plan::watch {
namespace {

Status touch_and_sync(const std::vector<std::string>& directories) {
  constexpr std::array<timespec, 2> kAccessTimeOnly{{{0, UTIME_NOW}, {0, UTIME_OMIT}}};
  for (const std::string& path : directories) {
    const std::error_code error = call_in_child([&] {
      const int directory = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
      return directory >= 0 && ::futimens(directory, kAccessTimeOnly.data()) == 0 && ::fsync(directory) == 0;
    });
    if (error) return Error{"disk.sync", path + ": " + error.message()};
  }
  return Done{};
}

}  // namespace

DiskState SyncProbe::check(const std::vector<std::string>& directories, Time now) {
  if (running_.valid() && running_.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
    const Status result = running_.get();
    result_of_ = began_;
    works_ = static_cast<bool>(result);
    if (!works_) failure_.say(Level::warning, "cannot test the disk for another member: ", result.error());
  }
  if (!running_.valid() && (!result_of_ || now >= began_ + kPeriod)) {
    std::packaged_task<Status()> test([directories] { return touch_and_sync(directories); });
    running_ = test.get_future();
    began_ = now;
    std::thread(std::move(test)).detach();
  }
  if (running_.valid() && now >= began_ + kLimit) return DiskState::hangs;
  if (!result_of_ || now >= *result_of_ + kLimit) return DiskState::testing;
  return works_ ? DiskState::works : DiskState::unknown;
}

}  // namespace plan::watch
