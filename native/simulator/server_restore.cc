// `puppet galera restore` on the members of a small world, and its invariant (S32).
#include <algorithm>

#include "simulator/servers.h"

namespace plan::simulator {

// These three mirror the providers of galera_job and galera_swap.
Servers::Result Servers::start_job(std::size_t i, std::uint8_t id) {
  RestoreJob& job = all_.at(i).job;
  if (job.id == id && job.state != RestoreJob::State::interrupted) return {};
  job = {.id = id, .state = RestoreJob::State::running};
  return {{}, true};
}

Servers::Result Servers::cancel_job(std::size_t i, std::uint8_t id) {
  RestoreJob& job = all_.at(i).job;
  if (job.id != id || !job.is_open()) return {};
  job = {.id = id, .state = RestoreJob::State::cancelled};
  return {{}, true};
}

Servers::Result Servers::swap_data(std::size_t i, std::uint8_t id) {
  Server& one = all_.at(i);
  if (one.job.id != id || one.job.state != RestoreJob::State::done) return {};
  if (one.phase != Server::Phase::stopped || one.released || one.job.cannot_swap) {
    one.job = {.id = id, .state = RestoreJob::State::failed};
    return {{}, false, "the data was not replaced"};
  }
  if ((component() & ~given_up()) != 0) wrong("data is swapped while another member takes writes");
  make_empty(i);
  one.verdict = Server::Verdict::none;
  one.last_copy = one.emptied = false;
  one.job.state = RestoreJob::State::swapped;
  one.origin = id;
  return {{}, true};
}

void Servers::finish_job(std::size_t i, JobEnd end) {
  RestoreJob& job = all_.at(i).job;
  job.state = end == JobEnd::failed ? RestoreJob::State::failed : RestoreJob::State::done;
  job.cannot_swap = end == JobEnd::cannot_swap;
}

bool Servers::any_swapped_data() const {
  return std::any_of(all_.begin(), all_.end(), [](const Server& one) { return one.has_swapped_data(); });
}

// The operator has ordered the restore, and so has given up all earlier data.
void Servers::check_origin(std::size_t i) {
  const Server& one = all_.at(i);
  if (one.has_swapped_data()) {
    given_up_ |= static_cast<std::uint8_t>((2U << births_) - 1);
  } else if (one.history != 0 && !Servers::has(given_up_, one.history) && !took_risks_ && any_swapped_data()) {
    wrong("the cluster starts with the old data although a member has swapped");
  } else if (one.origin != served_ && !one.chosen_to_start) {
    wrong("a member serves the old data after another one has served the restored data");
  }
  served_ = one.origin;
}

}  // namespace plan::simulator
