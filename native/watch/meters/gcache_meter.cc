#include "watch/meters/gcache_meter.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <limits>
#include <system_error>

namespace plan::watch {
namespace {

using std::chrono::milliseconds;

// Galera's BufferHeader, in front of each write set in the ring buffer. Write sets are padded already.
constexpr std::int64_t kHeaderBytes = 24;
constexpr std::chrono::seconds kSamplePeriod{5};
constexpr milliseconds kMinute{60'000};
constexpr int kBitsOfUnit = 10;

}  // namespace

std::optional<std::int64_t> gcache_size(std::string_view provider_options) {
  constexpr std::string_view kName = "gcache.size = ";
  constexpr std::string_view kUnits = "KMGT";
  const auto place = provider_options.find(kName);
  if (place == std::string_view::npos) return std::nullopt;
  std::string_view value = provider_options.substr(place + kName.size());
  value = value.substr(0, value.find(';'));
  std::int64_t number = 0;
  const char* end = value.data() + value.size();
  const auto [rest, error] = std::from_chars(value.data(), end, number);
  if (error != std::errc() || number < 0 || end - rest > 1) return std::nullopt;
  if (rest == end) return number;
  const auto unit = kUnits.find(static_cast<char>(std::toupper(static_cast<unsigned char>(*rest))));
  if (unit == std::string_view::npos) return std::nullopt;
  const int shift = kBitsOfUnit * static_cast<int>(unit + 1);
  if (number > std::numeric_limits<std::int64_t>::max() >> shift) return std::nullopt;
  return number << shift;
}

std::optional<Gcache> GcacheMeter::measure(const Answer& answer, Time now) {
  if (answer.sql == Sql::silent) return std::nullopt;
  // The write sets of a state transfer move the seqno, but not the byte counters.
  const bool caught_up = answer.local_state == "Synced" || answer.local_state == "Donor/Desynced" ||
                         (answer.local_state == "Joined" && !samples_.empty());
  const Counters& counters = answer.counters;
  if (answer.cluster_status != "Primary" || !caught_up || !answer.seqno || !counters.gcache_bytes) {
    samples_.clear();
    return std::nullopt;
  }
  const Sample last{.at = now, .seqno = *answer.seqno, .bytes = counters.write_set_bytes};
  if (!samples_.empty() && (last.seqno < samples_.back().seqno || last.bytes < samples_.back().bytes)) samples_.clear();
  if (samples_.empty() || now >= samples_.back().at + kSamplePeriod) samples_.push_back(last);
  while (samples_.front().at + kWindow < now) samples_.pop_front();

  const Sample& first = samples_.front();
  const std::int64_t written = last.seqno - first.seqno;
  if (written > 0 && last.bytes > first.bytes) average_bytes_ = (last.bytes - first.bytes) / written;
  const auto span = std::max(std::chrono::duration_cast<milliseconds>(now - first.at), milliseconds(1000));
  return Gcache{
      .first_seqno = counters.cached_downto.value_or(last.seqno + 1),
      .write_sets = *counters.gcache_bytes / (average_bytes_ + kHeaderBytes),
      .write_sets_per_minute = (written * kMinute + span / 2) / span,
  };
}

}  // namespace plan::watch
