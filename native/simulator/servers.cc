#include "simulator/servers.h"

#include <algorithm>
#include <bit>

#include "base/assert.h"

namespace plan::simulator {

using values::HashBuilder;
using values::Value;

Servers::Servers(std::size_t members) : size_(static_cast<std::uint8_t>(members)) {
  PLAN_ASSERT(members > 0 && members <= kMostMembers);
  for (std::uint8_t i = 0; i < members; ++i) all_.at(i).disk = all_.at(i).boot = {i, 0};
}

Names Servers::names() const {
  Names names;
  for (std::size_t i = 0; i < size_; ++i) {
    const Server& one = all_.at(i);
    names.add(Thing::disk, one.disk);
    names.add(Thing::disk, one.synced_as);
    names.add(Thing::node, one.node);
    names.add(Thing::run, one.started_by);
    names.add(Thing::boot, one.boot);
    for (const Name companion : one.companions) names.add(Thing::node, companion);
  }
  return names;
}

void Servers::rename(const Renaming& renaming) {
  for (Server& one : all_) {
    renaming.apply(Thing::run, one.started_by);
    renaming.apply(Thing::boot, one.boot);
    renaming.apply(Thing::disk, one.disk);
    renaming.apply(Thing::disk, one.synced_as);
    renaming.apply(Thing::node, one.node);
    for (Name& companion : one.companions) renaming.apply(Thing::node, companion);
  }
}

Members Servers::component() const {
  Members there = 0;
  for (std::size_t i = 0; i < size_; ++i) {
    if (has(view_, i) && all_[i].phase == Server::Phase::running) there |= only(i);
  }
  const auto count = [](unsigned members) { return static_cast<std::size_t>(std::popcount(members)); };
  return has_quorum(count(there | receivers()), count(view_)) ? there : Members{0};
}

Members Servers::receivers() const {
  Members those = 0;
  for (std::size_t i = 0; i < size_; ++i) {
    if (all_[i].phase == Server::Phase::receiving) those |= only(i);
  }
  return those;
}

Members Servers::donor() const {
  const Members there = receivers() == 0 ? Members{0} : component();
  return there == 0 ? there : only(static_cast<std::size_t>(std::countr_zero(there)));
}

bool Servers::other_rows(Members among) const {
  for (std::size_t i = 0; i < size_; ++i) {
    if (has(among, i) && all_[i].other_rows) return true;
  }
  return false;
}

bool Servers::last_component_is_ambiguous() const {
  const Server* first = nullptr;
  for (const Server& one : all_) {
    if (one.companions.front().empty() || one.seqno != newest(0xff)) continue;
    if (first == nullptr) first = &one;
    if (!std::is_permutation(one.companions.begin(), one.companions.end(), first->companions.begin())) return true;
  }
  return false;
}

bool Servers::anybody_else_runs(std::size_t i, Members among) const {
  for (std::size_t other = 0; other < size_; ++other) {
    if (other != i && has(among, other) && all_[other].phase != Server::Phase::stopped) return true;
  }
  return false;
}

// ---------------------------------------------------------------------------------------------- what a plan does

bool Servers::configure(std::size_t i, std::uint32_t text, Members peers) {
  all_[i].peers = peers;
  return std::exchange(all_[i].config, text) != text;
}

void Servers::stop(std::size_t i) {
  Server& one = all_[i];
  if (one.phase == Server::Phase::stopped) return;
  if (one.phase == Server::Phase::receiving) return crash(only(i));
  if (has(donor(), i)) crash(receivers());
  const bool primary = synced(i);
  one.phase = Server::Phase::stopped;
  one.own_seqno = -1;
  one.last_view = 0;
  one.node = {};                                     // the next start gives it another
  if (!primary) return;
  one.seqno = acknowledged_;
  be_in_view(static_cast<Members>(view_ & ~only(i)));      // one that goes in order costs no majority
}

bool Servers::hold(std::size_t i) {
  if (synced(i) || has(receivers(), i)) return false;
  const bool changes = all_[i].released || all_[i].phase != Server::Phase::stopped;
  stop(i);
  all_[i].released = false;
  return changes;
}

MemberState Servers::state(std::size_t i) const {
  const Server& one = all_[i];
  using Seen = MemberState::Phase;
  std::vector<std::string> companions;
  for (const Name companion : one.companions) {
    if (!companion.empty()) companions.push_back(companion.text(Thing::node));
  }
  return {.phase = one.phase == Server::Phase::stopped ? Seen::stopped
                   : one.phase == Server::Phase::disconnected ? Seen::disconnected
                   : one.joins()                       ? Seen::starting
                   : has(donor(), i)                   ? Seen::donor
                   : synced(i)                         ? Seen::synced
                                                       : Seen::non_primary,
          .installed = one.installed, .held = !one.released, .user_data = one.installed && !one.emptied,
          .snapshot = one.installed && !one.emptied, .transfer_interrupted = one.interrupted, .needs_transfer = one.gives_up_all,
          .receives_transfer = one.phase == Server::Phase::receiving, .forced = one.forced, .restored = one.restored, .drained = one.drained,
          .state_uuid = one.history == 0 ? "" : "uuid-" + std::to_string(one.history), .seqno = one.seqno, .seqno_at_start = one.own_seqno,
          .cluster_size = static_cast<std::size_t>(std::popcount(view_)), .last_view = static_cast<std::size_t>(std::popcount(one.last_view)),
          .companions = std::move(companions), .boot_id = one.boot.text(Thing::boot), .incarnation = one.disk.text(Thing::disk),
          .data_incarnation = one.synced_as.text(Thing::disk), .started_by = one.started_by.text(Thing::run),
          .invocation = counts_starts_ ? "start-" + std::to_string(one.starts) : "", .has_view_record = watched_.has_value(), .has_early_copy = one.has_early_copy,
          .components = recorded_components(i), .left_at = one.left_at};
}

Value Servers::observe(std::size_t i, Name run) {
  if (synced(i) && !has(donor(), i)) all_[i].synced_as = all_[i].disk;
  return observation(state(i), run.text(Thing::run));
}

Servers::Result Servers::bootstrap(std::size_t i, const Grant& grant, Name node, bool dies) {
  Server& one = all_[i];
  std::string refusal;
  if (grant.boot_id != one.boot.text(Thing::boot)) refusal = "the grant is for another boot";
  if (!grant.for_this_run) refusal = "the grant is for another run";
  if (one.phase != Server::Phase::stopped) refusal = "mariadbd runs";
  // Two members may check each other's ports at the same moment, so the lines of an emergency start must suffice without that.
  const bool blind = any_emergency() && unchecked_ == 0 && given_up() == 0;
  if (!blind && anybody_else_runs(i, grant.silent)) refusal = "somebody runs";
  const bool fails = refusal.empty() && one.fenced;
  if (fails) refusal = "the fence cannot be checked";
  const bool was_used = one.grant == grant.id;
  if (was_used) refusal = "the grant was used";
  if (!refusal.empty()) {
    return {HashBuilder().set("grant", Value::string(grant.name)).set("started", Value::boolean(was_used && one.history != 0))
                .set("reason", Value::string(refusal)).build(), false, fails ? refusal : ""};
  }
  one.grant = grant.id;
  one.released = true;
  if (dies) return {};
  one.node = node;
  const bool again = one.history != 0;
  be_born(i, grant.new_history);
  if (again) one.started_by = grant.run;
  return outcome(i, grant.name, true, true, "");
}

// --wsrep-new-cluster: a new cluster where there is no data of one, else that one again, as far as this member has it; as
// a new history, over the same data, where its state UUID was given up.
void Servers::be_born(std::size_t i, bool new_history) {
  Server& one = all_[i];
  split_ = split_ || has(unchecked_, i);
  if (split_) return;
  left_out_ &= static_cast<Members>(~only(i));
  if (component() != 0) wrong("a second cluster is started beside one that runs");
  if (one.interrupted && !(new_history && one.history != 0)) wrong("the cluster is started from an interrupted transfer");
  check_origin(i);
  one.own_seqno = one.seqno;
  count_start(i);
  if (one.history == 0) {
    const bool somebody_has_data = std::any_of(all_.begin(), all_.end(), [](const Server& other) { return other.history != 0 && !other.given_up; });
    if (births_ > 0 && (known_ != 0 || somebody_has_data) && (given_up_ & 1U) == 0) wrong("a second cluster is born");
    one.history = ++births_;
    acknowledged_ = one.seqno = 0;
  } else {
    const Members gone = given_up();
    const bool only_they_had_it = newest(gone) >= acknowledged_ && newest(static_cast<Members>(~gone)) < acknowledged_;
    if (one.seqno < acknowledged_ && !only_they_had_it) wrong("acknowledged rows are lost");
    const bool others_have_theirs = std::any_of(all_.begin(), all_.end(), [&](const Server& other) { return other.history == one.history && !other.other_rows; });
    if (one.other_rows && others_have_theirs && !new_history) wrong("rows are lost that all but this member have");
    const bool disputed = std::any_of(all_.begin(), all_.end(), [](const Server& other) { return other.disputed; });
    if (disputed && !new_history) wrong("the cluster starts by itself, although it has a report of other rows");
    for (Server& other : all_) other.disputed = false;
    acknowledged_ = one.seqno;
    for (Server& other : all_) other.other_rows = other.other_rows || (other.history == one.history && other.seqno > one.seqno);
    for (Server& other : all_) other.other_rows = other.other_rows || (one.in_ddl && !other.gives_up_all && other.history == one.history && other.seqno == one.seqno);
    one.other_rows = false;
    if (new_history) one.history = ++births_;
  }
  if (one.gives_up_all) one.rebuilt = 0;
  one.verdict = Server::Verdict::none;
  one.chosen_to_start = one.last_copy = one.gives_up_all = one.in_ddl = one.forced = one.restored = one.wanted = one.interrupted = false;
  enter(i, only(i));
}

Servers::Result Servers::join(std::size_t i, bool restart, bool full_transfer, Name node, const Gate& gate) {
  Server& one = all_[i];
  if (gate_refuses(i, full_transfer, gate)) {
    one.released = one.released && one.phase != Server::Phase::stopped;
    return {HashBuilder().set("failed", Value::boolean(true)).set("unkept", Value::string("no room")).build(), false, "no room"};
  }
  if (restart && synced(i)) {
    const int others = std::popcount(static_cast<Members>(one.peers & ~only(i)));
    if (std::popcount(component()) <= others) return outcome(i, "", false, false, "");
    if (component() != view_) wrong("a member is restarted while another is away");
    stop(i);
  }
  if (one.phase == Server::Phase::stopped && !anybody_else_runs(i, one.peers)) return outcome(i, "", false, false, "there is nobody to join");
  if (one.phase == Server::Phase::disconnected) stop(i);
  one.released = true;
  const bool starts = one.phase == Server::Phase::stopped;
  if (starts) {
    pass_gate(i, full_transfer, gate);
    one.forced = false;
    if (one.applier == Server::Applier::known_to_lag) one.last_view = 0;
    begin(i, node);
    if (reaches(i) || one.last_view != 0) take_data(i);
  }
  return outcome(i, "", true, starts, "");
}

Servers::Result Servers::drain(std::size_t i, std::size_t members) {
  const std::string obstacle = stop_obstacle(state(i), members);
  all_[i].drained = all_[i].drained || obstacle.empty();
  return {drain_result(state(i), obstacle.empty(), obstacle), obstacle.empty()};
}

Servers::Result Servers::take_clients(std::size_t i) {
  all_[i].drained = false;
  return {drain_result(state(i), false, ""), true};
}

Servers::Result Servers::stop_and_hold(std::size_t i, std::size_t members) {
  const std::string obstacle = stop_obstacle(state(i), members);
  if (!obstacle.empty()) return {stop_result(obstacle)};
  const bool changes = all_[i].released || all_[i].phase != Server::Phase::stopped;
  stop(i);
  all_[i].released = false;
  return {stop_result(""), changes};
}

Servers::Result Servers::reboot(std::size_t i, std::size_t members) {
  const std::string obstacle = stop_obstacle(state(i), members);
  if (!obstacle.empty()) return {stop_result(obstacle)};
  stop(i);
  lose_power(only(i));
  return {stop_result(""), true};
}

Servers::Result Servers::outcome(std::size_t i, std::string_view grant, bool started, bool changed, const std::string& reason) {
  if (synced(i) && !has(donor(), i)) all_[i].synced_as = all_[i].disk;
  return {start_result(state(i), grant, started, reason), changed};
}

// ---------------------------------------------------------------------------------------------- what happens

// mariadbd is started without --wsrep-new-cluster.
void Servers::begin(std::size_t i, Name node) {
  Server& one = all_[i];
  one.phase = Server::Phase::starting;
  count_start(i);
  one.own_seqno = one.gives_up_all ? std::int8_t{-1} : one.seqno;
  if (one.gives_up_all || one.interrupted) one.last_view = 0;
  if (one.last_view == 0) one.node = node;
}

void Servers::count_start(std::size_t i) {
  if (counts_starts_) ++all_[i].starts;
}

// pc.recovery: the last view is whole again.
void Servers::heal() {
  for (std::size_t i = 0; i < size_; ++i) {
    const bool there = all_[i].phase == Server::Phase::running || (all_[i].phase == Server::Phase::starting && all_[i].last_view != 0);
    if (has(view_, i) && !there) return;
  }
  if (view_ == 0 || component() == view_ || all_await_peers()) return;
  for (std::size_t i = 0; i < size_; ++i) {
    if (!has(view_, i)) continue;
    all_[i].phase = Server::Phase::running;
    all_[i].seqno = newest(view_);
  }
  if (view_ == pair_) restore_pair();
}

// It starts, and looks for the others.
void Servers::take_data(std::size_t i) {
  Server& one = all_[i];
  if (has(view_, i) && one.last_view != 0) heal();
  if (one.phase == Server::Phase::running || !reaches(i)) return;
  const Server& donor = all_.at(static_cast<std::size_t>(std::countr_zero(component())));
  if (one.history == donor.history && one.seqno > acknowledged_) one.gives_up_all = true;      // Galera does not let it in otherwise
  if (one.history != 0 && one.history != donor.history && !one.given_up && (given_up_ >> one.history & 1U) == 0) wrong("data of another history is replaced");
  if (one.last_copy) wrong("rows that may be nowhere else are replaced without a copy");      // Galera may always choose a full transfer
  if (one.wanted) wrong("a restored backup is overwritten");
  if (transfer_ != Transfer::instant) return begin_transfer(i);
  finish_join(i);
}

// It is in the component from now on, and its data is gone.
void Servers::begin_transfer(std::size_t i) {
  Server& one = all_[i];
  const auto view = static_cast<Members>(component() | receivers() | only(i));
  one.phase = Server::Phase::receiving;
  one.interrupted = true;
  one.emptied = std::exchange(transfer_, Transfer::instant) == Transfer::mariabackup || one.emptied;
  one.history = one.origin = 0;
  one.seqno = -1;
  one.other_rows = one.in_ddl = one.restored = false;
  one.own_seqno = -1;
  be_in_view(view);
}

void Servers::finish_join(std::size_t i) {
  Server& one = all_[i];
  const Server& donor = all_.at(static_cast<std::size_t>(std::countr_zero(component())));
  if (one.gives_up_all || one.history != donor.history) {
    one.own_seqno = -1;
    one.other_rows = one.gives_up_all = one.in_ddl = one.interrupted = one.emptied = false;
  }
  unchecked_ &= static_cast<Members>(~only(i));
  left_out_ &= static_cast<Members>(~only(i));
  one.history = donor.history;
  one.origin = donor.origin;
  one.started_by = donor.started_by;
  one.synced_as = {};
  one.seqno = acknowledged_;
  enter(i, static_cast<Members>(component() | receivers() | only(i)));
}

bool Servers::go_on(std::size_t i) {
  PLAN_ASSERT(all_[i].joins());
  if (all_[i].phase == Server::Phase::receiving) finish_join(i);
  else take_data(i);
  if (all_[i].phase != Server::Phase::starting) return true;
  all_[i].phase = Server::Phase::stopped;
  all_[i].own_seqno = -1;
  if (all_[i].last_view == 0) all_[i].node = {};
  return false;
}

void Servers::enter(std::size_t i, Members view) {
  all_[i].phase = Server::Phase::running;
  be_in_view(view);
}

// Each of them writes it down, and has what was acknowledged.
void Servers::be_in_view(Members view) {
  view_ = view;
  wrote_ = false;
  catch_up();
  for (std::size_t i = 0; i < size_; ++i) {
    if (!has(view, i)) continue;
    Server& one = all_[i];
    one.last_view = view;
    one.has_early_copy = false;
    one.recorded = 0;
    if (one.applier == Server::Applier::known_to_lag) one.applier = Server::Applier::lags;
    one.companions = {one.node};
    std::size_t next = 0;
    for (std::size_t other = 0; other < size_; ++other) {
      if (other != i && has(view, other)) one.companions.at(++next) = all_[other].node;
    }
  }
}

void Servers::write_row(Members first) {
  ++acknowledged_;
  wrote_ = true;
  for (std::size_t i = 0; i < size_; ++i) {
    if (synced(i) && has(first, i)) all_[i].seqno = acknowledged_;
  }
}

void Servers::catch_up() {
  for (std::size_t i = 0; i < size_; ++i) {
    if (synced(i)) all_[i].seqno = acknowledged_;
  }
}

bool Servers::may_catch_up() const {
  for (std::size_t i = 0; i < size_; ++i) {
    if (synced(i) && all_[i].seqno < acknowledged_) return true;
  }
  return false;
}

void Servers::crash(Members whom) {
  if ((donor() & whom) != 0) whom |= receivers();    // a transfer ends with its donor
  const Members rest_there = static_cast<Members>(component() & ~whom);
  for (std::size_t i = 0; i < size_; ++i) {          // those that continue have all acknowledged rows
    if (has(rest_there, i)) all_[i].seqno = acknowledged_;
  }
  for (std::size_t i = 0; i < size_; ++i) {
    if (!has(whom, i)) continue;
    all_[i].phase = Server::Phase::stopped;
    all_[i].own_seqno = -1;
  }
  const auto rest = static_cast<Members>(component() | receivers());
  if (component() != 0 && rest != view_) be_in_view(rest);      // a majority goes on
  if (component() == 0 && receivers() != 0) crash(receivers());
}

void Servers::lose_power(Members whom) {
  crash(whom);
  for (std::size_t i = 0; i < size_; ++i) {
    if (!has(whom, i)) continue;
    if (all_[i].job.state == RestoreJob::State::running) all_[i].job.state = RestoreJob::State::interrupted;
    all_[i].up = false;
    all_[i].boot = {};
  }
}

void Servers::end_server(std::size_t i, End how, Name node) {
  if (how == End::stopped) return stop(i);
  if (how == End::disconnected) {
    const std::int8_t at_start = all_[i].own_seqno;
    stop(i);
    all_[i].phase = Server::Phase::disconnected;
    all_[i].own_seqno = at_start;
    return;
  }
  crash(only(i));
  if (how == End::killed_and_restarted && all_[i].starts_at_boot()) begin(i, node);
}

void Servers::boot(std::size_t i, Name boot, Name node) {
  Server& one = all_[i];
  one.up = true;
  one.boot = boot;
  if (one.starts_at_boot()) begin(i, node);
}

void Servers::lose_disk(std::size_t i, Name disk) {
  // Rows that only it had are lost when an operator says so, and not before: somebody may find the disk. But where nobody knows
  // that it had any, or they were given up already, they are lost now.
  const bool missed = has(known_, i) && !all_[i].given_up;
  Server empty;
  empty.disk = disk;
  empty.boot = all_[i].boot;
  empty.up = all_[i].up;
  all_[i] = empty;
  if (!missed && component() == 0) acknowledged_ = std::min(acknowledged_, std::max(std::int8_t{0}, newest(0xff)));
}

void Servers::begin_ddl(Members whom) {
  for (std::size_t i = 0; i < size_; ++i) {
    if (!has(whom, i)) continue;
    all_[i].seqno = acknowledged_;                   // DDL waits for all earlier transactions
    all_[i].in_ddl = all_[i].gives_up_all = true;
  }
}

void Servers::force_primary(std::size_t i) {
  Server& one = all_[i];
  one.forced = one.other_rows = true;
  one.last_view = only(i);
  one.companions = {one.node};
}

void Servers::dispute(std::size_t i) { all_[i].disputed = took_risks_ = true; }

void Servers::restore(std::size_t i, bool with_traces) {
  for (std::size_t other = 0; other < size_; ++other) stop(other);
  Server& one = all_[i];
  one.seqno = 0;
  one.wanted = true;
  one.restored = with_traces;
  if (!with_traces) return;
  one.synced_as = {};
  one.companions = {};
}

void Servers::make_empty(std::size_t i) {
  stop(i);
  Server& one = all_[i];
  one.history = one.origin = 0;
  one.seqno = one.own_seqno = -1;
  one.last_view = 0;
  one.other_rows = one.gives_up_all = one.in_ddl = one.forced = one.restored = one.wanted = one.interrupted = false;
  one.started_by = one.synced_as = {};
  one.companions = {};
}

void Servers::be_reported(std::size_t i, bool too_late) {
  // A server that starts by itself with what it has is beyond its plan.
  all_[i].given_up = all_[i].given_up && (too_late || all_[i].phase == Server::Phase::starting);
  if (all_[i].history != 0) known_ |= only(i);
}

void Servers::be_forgotten() {
  took_risks_ = took_risks_ || served_ != 0 || any_swapped_data();      // only an operator knows which data is wanted
  known_ = 0;
  start_is_reported_ = false;
  if (component() == 0) acknowledged_ = std::min(acknowledged_, std::max(std::int8_t{0}, newest(0xff)));
}

Members Servers::given_up() const {
  Members those = 0;
  for (std::size_t i = 0; i < size_; ++i) {
    if (all_[i].given_up) those |= only(i);
  }
  return those;
}

void Servers::give_up(std::size_t i) {
  all_[i].given_up = true;
  if (component() == 0) acknowledged_ = std::min(acknowledged_, std::max(std::int8_t{0}, newest(static_cast<Members>(~only(i)))));
}

void Servers::accept_loss_for(std::size_t i) {
  given_up_ |= static_cast<std::uint8_t>(1U << all_[i].history);
  acknowledged_ = std::max(std::int8_t{0}, all_[i].seqno);
  all_[i].chosen_to_start = served_ != 0;
}

void Servers::accept_risks(std::size_t i, Members unchecked, Members lost) {
  const bool was_left_out = has(left_out_, i) && (component() != 0 || !has(lost, i));      // and now an operator starts it
  split_ = (component() & unchecked) != 0 || was_left_out;
  Server& one = all_[i];
  if (has(lost, i) || (unchecked != 0 && newest(unchecked) >= acknowledged_)) acknowledged_ = one.seqno;
  if ((unchecked | lost) != 0) acknowledged_ = std::min(acknowledged_, newest(static_cast<Members>(~(unchecked | lost) | only(i))));
  if (one.other_rows && (has(lost, i) || unchecked != 0)) {      // its rows become the cluster's
    for (Server& other : all_) other.other_rows = other.history == one.history;
    one.other_rows = false;
  }
  unchecked_ = static_cast<Members>((unchecked_ | unchecked) & ~only(i));
  left_out_ |= unchecked;
  ++emergency_starts_;
  took_risks_ = took_risks_ || (unchecked | lost) != 0;
  start_is_reported_ = false;
}

void Servers::begin_run(std::size_t i) {
  if (start_is_reported_) unchecked_ &= static_cast<Members>(~only(i));
}

bool Servers::any_emergency() const {
  return std::any_of(all_.begin(), all_.end(), [](const Server& one) { return one.emergency != 0; });
}

std::int8_t Servers::newest(Members among) const {
  std::int8_t best = -1;
  for (std::size_t i = 0; i < size_; ++i) {
    if (has(among, i)) best = std::max(best, all_[i].seqno);
  }
  return best;
}

// ---------------------------------------------------------------------------------------------- words

void Servers::write(Key& key) const {
  for (std::size_t i = 0; i < size_; ++i) {
    const Server& one = all_[i];
    key.put(static_cast<std::uint8_t>(one.installed | one.released << 1 | one.gives_up_all << 2 | one.other_rows << 3 | one.up << 4 | one.given_up << 5 | one.fenced << 6),
            static_cast<std::uint8_t>(one.in_ddl | one.forced << 1 | one.restored << 2 | one.wanted << 3 | one.interrupted << 4 | one.emptied << 5 | one.drained << 6),
            static_cast<std::uint8_t>(one.last_copy | one.no_room << 1 | one.chosen << 2 | one.may_discard << 3 | one.job.cannot_swap << 4 | one.chosen_to_start << 5 |
                                      one.has_early_copy << 6 | one.disputed << 7),
            one.recorded, one.applier, one.left_at, one.verdict, one.rebuilt, one.job.id, one.job.state, one.origin,
            one.starts, one.phase, one.history, one.seqno, one.own_seqno, one.peers, one.last_view, one.config, one.grant, one.emergency,
            one.disk, one.synced_as, one.node, one.started_by, one.boot, one.companions);
  }
  key.put(view_, pair_, pair_from_, births_, served_, given_up_, acknowledged_, wrote_, known_, transfer_, unchecked_, left_out_, emergency_starts_, static_cast<std::uint8_t>((start_is_reported_ && unchecked_ != 0) | split_ << 1 | took_risks_ << 2));
}

std::string Servers::describe(std::size_t i) const {
  const Server& one = all_[i];
  std::string text = !one.up                                  ? "is off"
                     : synced(i)                              ? "is Primary"
                     : one.phase == Server::Phase::running    ? "runs without a majority"
                     : one.phase == Server::Phase::starting   ? "starts"
                     : one.phase == Server::Phase::receiving  ? "receives a state transfer"
                     : one.phase == Server::Phase::disconnected ? "runs in no component"
                     : one.released                           ? "is stopped"
                                                              : "is held";
  if (one.drained) text += ", drained";
  if (one.has_swapped_data()) return text + ", restored data";
  return text + (one.history == 0 ? ", no data" : ", data " + std::to_string(one.history) + ":" + std::to_string(one.seqno));
}

}  // namespace plan::simulator
