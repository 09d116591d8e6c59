#include "watch/meters/work_meter.h"

#include <algorithm>

namespace plan::watch {
namespace {

// More than an idle or deadlocked server needs; see lib/puppet_x/galera/system/activity.rb.
constexpr std::int64_t kCpuMsPerSecond = 50;
constexpr std::int64_t kBytesPerSecond = 4096;
constexpr std::int64_t kShutdownBytesPerSecond = 131072;
constexpr std::int64_t kMaxPages = std::int64_t{1} << 32;
constexpr std::int64_t kPageBytes = 16384;  // InnoDB's default

std::int64_t seconds(WorkMeter::Time::duration time) {
  return std::chrono::duration_cast<std::chrono::seconds>(time).count();
}

bool has_advanced(const LongWork& before, const LongWork& now, std::int64_t elapsed) {
  const auto served = [&](const auto& wait) {
    const auto earlier = before.disk_waits.find(wait.first);
    return earlier != before.disk_waits.end() && earlier->second != wait.second;
  };
  const std::int64_t least_bytes = (now.task == "shutdown" ? kShutdownBytesPerSecond : kBytesPerSecond) * elapsed;
  return now.cpu_ms - before.cpu_ms > kCpuMsPerSecond * elapsed ||
         now.read_bytes + now.written_bytes - before.read_bytes - before.written_bytes > least_bytes ||
         std::ranges::any_of(now.disk_waits, served);
}

}  // namespace

boost::json::object WorkMeter::measure(const std::optional<LongWork>& work, std::int64_t total_bytes, Time now) {
  const Sample sample{work.value_or(LongWork{}), now};
  const LongWork& current = sample.work;
  if (current.task != first_.work.task || current.pid != first_.work.pid) {
    first_ = last_ = most_pages_ = sample;
    advanced_ = now;
  }
  if (has_advanced(last_.work, current, seconds(now - last_.time))) advanced_ = now;
  if (current.pages_left > last_.work.pages_left) most_pages_ = sample;
  last_ = sample;
  if (!work || now - first_.time < kShortest) return {};

  boost::json::object all{
      {"task", current.task},
      {"pid", current.pid},
      {"seconds", seconds(now - first_.time)},
      {"idle_seconds", seconds(now - advanced_)},
      {"read_bytes", std::max<std::int64_t>(current.read_bytes - first_.work.read_bytes, 0)},
      {"written_bytes", std::max<std::int64_t>(current.written_bytes - first_.work.written_bytes, 0)}};
  if (total_bytes > 0) all["total_bytes"] = total_bytes;
  const std::int64_t pages = most_pages_.work.pages_left.value_or(0);
  if (current.pages_left <= 0 || pages > kMaxPages) return all;

  // InnoDB's count may stay the same until it has read all these pages.
  const std::int64_t done =
      std::max(pages - current.pages_left.value_or(0), (current.read_bytes - most_pages_.work.read_bytes) / kPageBytes);
  if (done >= pages) return all;
  all["pages_left"] = pages - done;
  if (done > 0) all["seconds_left"] = (pages - done) * seconds(now - most_pages_.time) / done;
  return all;
}

}  // namespace plan::watch
