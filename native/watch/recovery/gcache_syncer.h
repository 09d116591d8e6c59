// Syncs the gcache of a running server, which Galera itself does only when it stops.
//
// After a power cut, a member gives the others an incremental transfer only if its gcache reaches its position. The
// loss of one member stalls all writes. So unless all lose their power at the same moment, a sync at each pause of
// writes completes the gcache of the others in time.
#pragma once

#include <chrono>
#include <memory>
#include <string>

namespace plan::watch {

// When to sync. The first store into a clean page of a mapped file changes the file's modification time.
class GcacheSchedule {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr std::chrono::milliseconds kPeriod{50};
  static constexpr std::chrono::seconds kLongestInterval{1};

  // Call it once in each period, and sync if it returns true.
  bool is_due(std::chrono::nanoseconds modified, Time now);

 private:
  std::chrono::nanoseconds previous_{}, synced_{};  // modification times
  Time synced_at_{};
};

// Its thread may hang with the disk, so nothing waits for it.
class GcacheSyncer {
 public:
  GcacheSyncer();

  // Empty while no server runs
  void follow(const std::string& file);

 private:
  struct Target;
  static void run(const std::weak_ptr<Target>& target);

  std::shared_ptr<Target> target_;
};

}  // namespace plan::watch
