#include "watch/quarantine/quarantine.h"

#include <algorithm>
#include <csignal>
#include <limits>
#include <map>
#include <sstream>
#include <utility>

#include "base/files.h"
#include "watch/duties/trouble.h"

namespace plan::watch {
namespace {

constexpr const char* kFcLimit = "gcs.fc_limit";

// Arbitrators have no disk to test. They count if all servers have answered, since the rest of the weight is theirs.
bool keep_quorum(const std::vector<PeerDisk>& peers, std::optional<std::int64_t> own_weight) {
  if (peers.empty()) return false;
  const PeerDisk& newest = *std::ranges::max_element(peers, {}, &PeerDisk::view);
  std::map<std::string, std::int64_t> sound;
  for (const PeerDisk& peer : peers) {
    if (peer.state == DiskState::works && peer.view == newest.view) sound[peer.node] = peer.weight;
  }
  if (sound.empty() || newest.total_weight <= 0) return false;
  std::int64_t weight = 0;
  for (const auto& one : sound) weight += one.second;
  if (own_weight && std::cmp_equal(sound.size() + 1, newest.servers)) weight = newest.total_weight - *own_weight;
  return weight > newest.total_weight / 2;
}

}  // namespace

Quarantine::Quarantine(std::string file, Probes probes) : file_(std::move(file)), probes_(std::move(probes)) {
  std::istringstream(read_file(file_).value_or("")) >> record_.invocation >> record_.frozen >> record_.fc_limit;
}

void Quarantine::step(const Seen& seen, Time now) {
  if (seen.invocation != record_.invocation || seen.main_pid == 0) {
    record_ = {.invocation = seen.invocation};
    has_raised_limit_ = false;
  }
  if (!is_held_by_disk(seen)) {
    hangs_since_.reset();
    others_can_go_on_ = false;
    if (is_in_force()) release_when_due(seen, now);
    return;
  }
  calm_since_.reset();
  hangs_since_ = hangs_since_.value_or(now);
  if (record_.frozen) return;
  if (const Status imposed = impose(seen.main_pid, now); !imposed) {
    failure_.say(Level::warning, "cannot keep the server from stopping the others: ", imposed.error());
  }
}

Status Quarantine::impose(int pid, Time now) {
  const std::vector<PeerDisk> peers = probes_.ask_peers(pid);
  const auto options = probes_.read_options(pid);
  const auto weight = options ? options->value("pc.weight") : std::nullopt;
  const bool has_quorum = keep_quorum(peers, weight ? std::optional(integer_of(*weight)) : std::nullopt);
  const auto any_is = [&](DiskState state) { return std::ranges::count(peers, state, &PeerDisk::state) > 0; };
  if (!has_quorum && (any_is(DiskState::hangs) || any_is(DiskState::testing))) {
    if (any_is(DiskState::hangs)) news_.say(Level::warning, "the server's disk hangs, and so does another member's");
    return Done{};
  }
  Status raised = has_raised_limit_ ? Done{} : raise_limit(pid, options);
  // Also after a failure: a server that does not even run these statements serves no client.
  others_can_go_on_ = true;
  const bool holds_others = std::ranges::any_of(peers, &PeerDisk::writes_stalled);
  const bool is_due = holds_others || !raised || now >= hangs_since_.value_or(now) + kUntilFreeze;
  return has_quorum && is_due ? freeze(pid) : raised;
}

Status Quarantine::raise_limit(int pid, const Result<ProviderOptions>& options) {
  if (!options) return options.error();
  Record next = record_;
  if (next.fc_limit.empty()) next.fc_limit = options->value(kFcLimit).value_or("");
  if (next.fc_limit.empty()) return Error{"provider_options", "the server does not show gcs.fc_limit"};
  if (auto saved = save(next); !saved) return saved;
  if (auto set = probes_.run(pid, options->assignment(kFcLimit, kNoLimit)); !set) return set;
  has_raised_limit_ = true;
  news_.say(Level::warning, "the server's disk hangs, so it stays out of flow control until the disk works again");
  return Done{};
}

Status Quarantine::freeze(int pid) {
  if (auto saved = save({record_.invocation, true, record_.fc_limit}); !saved) return saved;
  if (auto sent = probes_.signal(pid, SIGSTOP); !sent) {
    record_.frozen = false;
    return sent;
  }
  news_.say(Level::warning, "the server's disk hangs, so it is frozen with SIGSTOP until the disk works again");
  return Done{};
}

// With its own limit back too early, the server would pause all writes until it has applied its queue. One that
// has rejoined gets it at once: it pauses nobody for its backlog, and needs the limit to keep that from growing.
void Quarantine::release_when_due(const Seen& seen, Time now) {
  const std::int64_t queue = seen.answer.counters.recv_queue;
  const bool shrinks = seen.answer.local_state == "Synced" && queue < shortest_queue_;
  const bool catches_up = !record_.frozen && (seen.answer.sql != Sql::ok || shrinks);
  if (probes_.waits_for_disk(seen.main_pid) || catches_up || !calm_since_) {
    calm_since_ = now;
    shortest_queue_ = seen.answer.sql == Sql::ok ? queue : std::numeric_limits<std::int64_t>::max();
  }
  if (now < *calm_since_ + kUntilRelease) return;
  if (const Status released = record_.frozen ? thaw(seen.main_pid) : restore_limit(seen.main_pid); !released) {
    failure_.say(Level::warning, "cannot let the server take part in the cluster again: ", released.error());
    return;
  }
  calm_since_.reset();
  failure_.over();
  news_.say(Level::info, "the server's disk works again");
}

Status Quarantine::thaw(int pid) {
  if (auto sent = probes_.signal(pid, SIGCONT); !sent) return sent;
  return save({record_.invocation, false, record_.fc_limit});
}

Status Quarantine::restore_limit(int pid) {
  has_raised_limit_ = false;
  const auto options = probes_.read_options(pid);
  if (!options) return options.error();
  // An agent run may have set another limit meanwhile.
  if (options->value(kFcLimit) == kNoLimit) {
    if (auto set = probes_.run(pid, options->assignment(kFcLimit, record_.fc_limit)); !set) return set;
  }
  return save({.invocation = record_.invocation});
}

Status Quarantine::save(const Record& record) {
  const std::string text = record.invocation + (record.frozen ? " 1 " : " 0 ") + record.fc_limit;
  auto written = write_atomically(file_, text, {.sync = Sync::none});
  if (written) record_ = record;
  return written;
}

}  // namespace plan::watch
