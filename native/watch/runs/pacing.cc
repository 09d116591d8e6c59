#include "watch/runs/pacing.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "protocol/exchange.h"
#include "protocol/fields.h"

namespace plan::watch {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr milliseconds kSpread{500};       // of first runs
constexpr seconds kFirstPause{30};         // after a run that did not help; it doubles each time
constexpr std::uint64_t kMaxDoublings = 12;
constexpr std::size_t kMaxRuns = 30;       // in kWhile; an operator's previews and a restore take more than ten
constexpr seconds kWhile{600};

milliseconds since_boot(Pacing::Time time) {
  return std::chrono::duration_cast<milliseconds>(time.time_since_epoch());
}

}  // namespace

Pacing::Pacing(seconds interval, std::function<double()> chance) : interval_(interval), chance_(std::move(chance)) {}

void Pacing::forget_old(Time now) {
  const auto begin = now - std::max(2 * interval_, kWhile);
  std::erase_if(runs_, [&](const Run& run) { return run.began < begin; });
}

std::uint64_t Pacing::count(const std::string& reason) const {
  const auto last = std::find_if(runs_.rbegin(), runs_.rend(), [&](const Run& run) { return run.reason == reason; });
  return last == runs_.rend() ? 0 : last->count;
}

Pacing::Time Pacing::next(const std::string& reason, Time now) {
  if (reason != reason_ || noticed_ == Time{}) {
    reason_ = reason;
    noticed_ = now + std::chrono::duration_cast<milliseconds>(kSpread * chance_());
  }
  forget_old(now);
  Time time = noticed_;
  if (const auto before = count(reason); before > 0) {
    const seconds pause = std::min(interval_, kFirstPause * (1U << std::min(before - 1, kMaxDoublings)));
    const auto spread = std::chrono::duration_cast<milliseconds>(pause * (0.75 + share_ / 2));
    time = std::max(time, std::max(ended_, runs_.back().began) + spread);
  }
  if (runs_.size() >= kMaxRuns) time = std::max(time, runs_[runs_.size() - kMaxRuns].began + kWhile);
  return time;
}

void Pacing::began(const std::string& reason, Time now) {
  runs_.push_back({reason, now, count(reason) + 1});
  share_ = chance_();
}

void Pacing::ended(Time now) { ended_ = now; }

void Pacing::helped() {
  satisfied();
  for (auto& run : runs_) run.count = 0;
}

std::string Pacing::snapshot() const {
  boost::json::array runs;
  for (const auto& run : runs_) {
    runs.push_back({{"reason", run.reason}, {"began_ms", since_boot(run.began).count()}, {"count", run.count}});
  }
  return boost::json::serialize(boost::json::object{{"runs", std::move(runs)}});
}

void Pacing::restore(std::string_view snapshot, Time now) {
  const auto json = protocol::read_body(snapshot);
  if (!json) return;
  protocol::Fields fields(*json, "");
  const auto* runs = fields.list("runs", 10'000);
  if (runs == nullptr) return;
  for (const auto& one : *runs) {
    protocol::Fields run(one, "run");
    const std::string reason = run.optional_text("reason", protocol::kMaxBodyBytes);
    const Time began{milliseconds(run.number("began_ms"))};
    const std::uint64_t count = run.number("count");
    if (!run.error() && began <= now) runs_.push_back({reason, began, count});
  }
  forget_old(now);
}

}  // namespace plan::watch
