#include "watch/recovery/component_recorder.h"

#include <chrono>
#include <utility>

namespace plan::watch {
namespace {

constexpr std::size_t kMaxUnwritten = 64;

// The tables lag behind the status variables, and show older views during an incremental transfer.
bool is_current(const Component& component, const Answer& answer) {
  return component.view == answer.view && std::ssize(component.members) == answer.cluster_size &&
         component.state_uuid == answer.state_uuid.value_or(component.state_uuid);
}

Status apply(const std::string& path, const std::vector<ComponentChange>& changes) {
  const ComponentRecords before = read_components(path);
  ComponentRecords records = before;
  for (const auto& change : changes) records = with_change(std::move(records), change);
  return records == before ? Status(Done{}) : write_components(path, records);
}

}  // namespace

void ComponentRecorder::observe(const Answer& answer, const std::string& invocation, const ReadComponent& read) {
  if (writing_.valid() && writing_.wait_for(std::chrono::seconds(0)) == std::future_status::ready) finish_writing();
  // An agent run may delete the file now. A write that failed must not bring back what it deleted.
  if (answer.sql == Sql::none && !writing_.valid()) unwritten_.clear();
  follow(answer, invocation, read);
  if (!writing_.valid()) start_writing();
}

void ComponentRecorder::follow(const Answer& answer, const std::string& invocation, const ReadComponent& read) {
  if (answer.sql != Sql::ok) {
    unobserved_ = true;
    return;
  }
  if (answer.cluster_status != "Primary" || !answer.view) {
    left_primary_ = true;
    return;
  }
  const bool known = last_ && !left_primary_ && last_->invocation == invocation && last_->component.view == answer.view;
  if (!known) {
    const auto component = unwritten_.size() < kMaxUnwritten ? read() : std::nullopt;
    if (!component || !is_current(*component, answer)) return;
    last_ = ComponentChange{.component = *component,
                            .invocation = invocation,
                            .left_primary = std::exchange(left_primary_, false),
                            .unobserved = unobserved_,
                            .previous = last_ ? std::optional(last_->component) : std::nullopt,
                            .previous_seqno = seqno_,
                            .datadir = answer.directories.empty() ? "" : answer.directories.front()};
    unwritten_.push_back(*last_);
  }
  unobserved_ = false;
  seqno_ = answer.seqno.value_or(0);
}

void ComponentRecorder::amend(const std::function<ComponentRecords(ComponentRecords)>& change) {
  if (writing_.valid() && writing_.wait_for(std::chrono::seconds(0)) == std::future_status::ready) finish_writing();
  if (writing_.valid() || !unwritten_.empty()) return;
  const ComponentRecords before = records();
  ComponentRecords after = change(before);
  if (after == before) return;
  being_written_ = 0;
  writing_ = std::async(std::launch::async, write_components, path_, std::move(after));
}

void ComponentRecorder::start_writing() {
  if (unwritten_.empty()) return;
  being_written_ = unwritten_.size();
  writing_ = std::async(std::launch::async, apply, path_, unwritten_);
}

void ComponentRecorder::finish_writing() {
  const Status written = writing_.get();
  if (!written) {
    trouble_.say(Level::warning, "a split of the cluster may go unnoticed: ", written.error());
    return;
  }
  unwritten_.erase(unwritten_.begin(), unwritten_.begin() + static_cast<std::ptrdiff_t>(being_written_));
  if (trouble_.over()) say(Level::info, "Primary components are recorded again");
}

void ComponentRecorder::flush() {
  if (writing_.valid()) finish_writing();
  start_writing();
  if (writing_.valid()) finish_writing();
}

}  // namespace plan::watch
