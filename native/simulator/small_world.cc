#include "simulator/small_world.h"

#include <algorithm>

#include "base/assert.h"

namespace plan::simulator {
namespace {

using explore::Fault;
using values::HashBuilder;
using values::Value;

constexpr std::string_view kOrchestrator = "puppet.example.com";

// Of members with the same data a grant goes to the lowest role, and an emergency start to the first name. With emergencies the
// last member leads, so that these are two members.
engine::Setup setup_of_member(std::size_t i, const Bounds& bounds) {
  engine::Setup setup;
  setup.plan = "galera::host";
  setup.identity = {Servers::certname(i), "Galera::Host[cluster_member]"};
  setup.title = "cluster_member";
  HashBuilder parameters;
  parameters.set("cluster", Value::string("cluster_1")).set("host", Value::string(Servers::certname(i))).set("address", Value::string(Servers::address(i)));
  if (bounds.any_emergency() && i + 1 < bounds.members) parameters.set("desired_role", Value::string("follower"));
  setup.parameters = parameters.build();
  return setup;
}

void run_timer(engine::Engine&, const Part::Step& step) {
  step(engine::Tick{});                              // sets the timers
  step(engine::Tick{});
}

std::uint32_t number(Name name) { return static_cast<std::uint32_t>(name.member << 8U | name.number); }

}  // namespace

SmallWorld::SmallWorld(const Plans& plans, const Bounds& bounds) : bounds_(bounds), cluster_(plans.cluster, letters_), emergency_(plans.emergency), start_(bounds.members) {
  for (std::size_t i = 0; i < bounds.members; ++i) {
    members_.push_back(std::make_unique<Part>(plans.host, letters_));
    setups_.push_back(setup_of_member(i, bounds));
  }
  start_.left = bounds;
  if (bounds.restarts > 0) start_.servers.count_starts();
  if (bounds.absences > 0 && static_cast<Start>(bounds.formed) != Start::never_seen_with_view) start_.servers.report_views(Servers::Watched::alone);
  std::vector<Fault> faults;
  declare_cluster(start_, 0, faults);
  PLAN_ASSERT(faults.empty());
}

void SmallWorld::declare_cluster(WorldState& state, std::uint8_t memory_lost_at, std::vector<Fault>& faults) {
  state.cluster = cluster_.make(setup_of_cluster(memory_lost_at, adopted_));
  take(state, cluster_.react(state.cluster, input(Input::wait), [](engine::Engine&, const Part::Step& step) { step(engine::Tick{}); }), faults);
}

void SmallWorld::adopt(WorldState& state) {
  adopted_ = true;
  state.members = {};
  std::vector<Fault> faults;
  declare_cluster(state, 0, faults);
  PLAN_ASSERT(faults.empty());
}

engine::Setup SmallWorld::setup_of_cluster(std::uint8_t memory_lost_at, bool adopted) const {
  engine::Setup setup;
  setup.plan = "galera::cluster";
  setup.identity = {std::string(kOrchestrator), "Galera::Cluster[cluster_1]"};
  setup.title = "cluster_1";
  // The fake servers report no keys, so the cluster would ask for them for ever.
  setup.parameters = HashBuilder().set("cluster_size", Value::integer(bounds_.members)).set("adopt", Value::boolean(adopted))
                         .set("own_keys", Value::boolean(false)).build();
  if (memory_lost_at > 0) setup.server_facts = HashBuilder().set("memory_lost_at", Value::integer(memory_lost_at)).build();
  return setup;
}

// ---------------------------------------------------------------------------------------------- what happens

WorldState SmallWorld::after(const WorldState& from, const Move& move, std::vector<Fault>& faults) {
  using Kind = Move::Kind;
  WorldState state = from;
  const std::size_t i = move.member;
  Member& one = state.members.at(i);
  std::uint8_t& exceptions = is_trouble(move) ? state.left.surprises : state.left.delays;
  if (exceptions > 0 && exceptions < Bounds::kAny && !is_break(move) && !is_prompt(from, move) && anything_prompt(from)) --exceptions;
  const auto power_goes = [&](Members whom) {
    state.servers.lose_power(whom);
    for (std::size_t other = 0; other < bounds_.members; ++other) {
      if (!Servers::has(whom, other)) continue;
      Member& off = state.members.at(other);
      off.run = {};
      off.posted = false;
      if (off.process != Member::kNone) off.process = members_[other]->cut_off(off.process);
    }
  };
  switch (move.kind) {
    case Kind::begin_run: begin_run(state, i, faults); break;
    case Kind::hear: {
      const Letter letter = letters_.first(one.heard);
      one.heard = letters_.rest(one.heard);
      take(state, i, members_[i]->react(one.process, input(Input::hear, letter), [&](engine::Engine&, const Part::Step& step) {
        for (const engine::Message& message : letters_.messages(letter)) step(engine::Received{message});
      }), faults);
      break;
    }
    case Kind::apply:
      apply(state, i, move.variant == 0, false, faults);
      if (!state.servers.of(i).up) power_goes(Servers::only(i));      // it reboots; with a variant, before the plan has the result
      break;
    case Kind::wait:
      pass_time(state, faults);
      break;
    case Kind::end_run:
      if (move.variant != 0) --state.left.breaks;
      take(state, i, members_[i]->react(one.process, input(Input::end_run), [](engine::Engine&, const Part::Step& step) { step(engine::RunEnded{}); }), faults);
      one.run = {};
      one.posted = false;
      break;
    case Kind::start_over: start_over(state, i, faults); break;
    case Kind::power_on:
      for (const Thing thing : {Thing::boot, Thing::node}) rename(state, thing, i);
      state.servers.boot(i, free(state, Thing::boot, i), free(state, Thing::node, i));
      break;
    case Kind::go_on: state.servers.go_on(i); break;
    case Kind::tell: tell_cluster(state, i, faults); break;
    case Kind::write:
      --state.left.rows;
      state.servers.write_row(move.variant == 0 ? state.servers.component() : Servers::only(i));
      break;
    case Kind::catch_up: state.servers.catch_up(); break;
    case Kind::outage:
      --state.left.outages;
      power_goes(static_cast<Members>((1U << bounds_.members) - 1));
      break;
    case Kind::cut:
    case Kind::cut_after:
    case Kind::cut_within:
      --state.left.cuts;
      if (move.kind != Kind::cut) apply(state, i, false, move.kind == Kind::cut_within, faults);
      power_goes(Servers::only(i));
      break;
    case Kind::exclude: {
      --state.left.exclusions;
      one.excluded = true;
      static_cast<void>(order(state, "exclusions", i, faults));
      break;
    }
    case Kind::lose_store:
      --state.left.losses;
      state.servers.be_forgotten();
      state.orders = {.members = state.orders.members};
      declare_cluster(state, ++state.epoch, faults);
      for (Member& member : state.members) {
        member.forgotten = member.known;
        member.heard = 0;
        member.known = false;
      }
      break;
    case Kind::lose_disk:
      --state.left.disks;
      rename(state, Thing::disk, i);
      state.servers.lose_disk(i, free(state, Thing::disk, i));
      one.lost = true;
      one.lose_process();
      break;
    case Kind::forget:
      --state.left.forgets;
      one.lose_process();
      break;
    case Kind::ddl:
      --state.left.ddls;
      state.servers.begin_ddl(move.variant == 0 ? state.servers.component() : Servers::only(i));
      power_goes(static_cast<Members>((1U << bounds_.members) - 1));
      break;
    case Kind::split:
      --state.left.splits;
      power_goes(Servers::only(i));
      state.servers.force_primary(i);
      break;
    case Kind::end_server:
      --state.left.kills;
      rename(state, Thing::node, i);
      state.servers.end_server(i, static_cast<Servers::End>(move.variant), free(state, Thing::node, i));
      break;
    case Kind::slow_transfer:
      --state.left.transfers;
      state.servers.slow_down(static_cast<Servers::Transfer>(move.variant));
      break;
    case Kind::restore:
      --state.left.restores;
      state.servers.restore(i, move.variant == 0);
      if (move.variant != 0) static_cast<void>(order(state, "accepted_losses", i, faults));
      break;
    case Kind::vote:
      --state.left.votes;
      state.servers.vote_out(i, move.variant == 0);
      break;
    case Kind::stop_waiting:
      --state.left.absences;
      take(state, cluster_.react(state.cluster, input(Input::stop_waiting), run_timer), faults);
      break;
    case Kind::fence:
      --state.left.fences;
      state.servers.of(i).fenced = true;
      break;
    case Kind::finish_job: state.servers.finish_job(i, static_cast<Servers::JobEnd>(move.variant)); break;
    case Kind::restore_all:
    case Kind::cancel_restore:
    case Kind::rebuild:
    case Kind::maintenance:
    case Kind::end_maintenance:
    case Kind::stop:
    case Kind::start:
    case Kind::restart:
    case Kind::cancel_restart:
      if (!command(state, move, faults)) return from;
      break;
    case Kind::prepare:
      if (!prepare(state, i)) return from;
      break;
    case Kind::emergency_start:
      if (!emergency_start(state, i, move.variant)) return from;
      break;
    case Kind::emergency_join:
      if (!emergency_join(state, i, move.variant, faults)) return from;
      break;
  }
  check_orders(from, move, state, faults);
  if (!state.left.any_trouble() && !state.orders.any()) state.left.surprises = 0;      // what is left of them makes no difference
  if (const char* wrong = state.servers.take_wrong()) faults.push_back({wrong, wrong});
  return state;
}

void SmallWorld::pass_second(WorldState& state, std::vector<Fault>& faults) {
  const WorldState before = state;
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    if (!waits(before, i)) continue;
    const Part::Reaction& reaction = members_[i]->react(state.members.at(i).process, input(Input::wait), run_timer);
    take(state, i, reaction, faults);
  }
}

// Goes on over all seconds in which members only look at their servers again, find what they found before, and count that. What
// else might happen in the middle of them can as well happen before the first one: plans ask for a count that is reached, and
// then it is reached after as many seconds more.
void SmallWorld::pass_time(WorldState& state, std::vector<Fault>& faults) {
  constexpr int kMoves = 32;                         // of which each takes less than a second
  WorldState now = state;
  for (int second = 0; second <= kCountCircle; ++second) {
    WorldState next = now;
    pass_second(next, faults);
    const WorldState after_second = next;
    for (int move = 0; move < kMoves; ++move) {
      const std::vector<Move> possible = moves(next);
      const auto prompt = std::find_if(possible.begin(), possible.end(), [&](const Move& one) { return is_prompt(next, one); });
      if (prompt == possible.end()) break;
      next = after(next, *prompt, faults);
    }
    if (!only_counted(now, next)) {
      state = after_second;
      if (state.left.pauses < Bounds::kAny) --state.left.pauses;
      return;
    }
    now = std::move(next);
  }
}

bool SmallWorld::only_counted(const WorldState& before, const WorldState& after) const {
  WorldState same = after;
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    const std::uint32_t process = before.members.at(i).process;
    if (process == Member::kNone) continue;
    if (!members_[i]->only_counted(process, after.members.at(i).process)) return false;
    same.members.at(i).process = process;
  }
  return key(same) == key(before);
}

bool SmallWorld::order(WorldState& state, const char* input_name, std::size_t i, std::vector<Fault>& faults) {
  const bool excludes = std::string_view(input_name) == "exclusions";
  const Part::Reaction& reaction = cluster_.react(state.cluster, input(excludes ? Input::exclude : Input::start_with, static_cast<std::uint32_t>(i)),
                                                  [&](engine::Engine&, const Part::Step& step) {
    step(engine::Ordered{input_name, Value::string(Servers::certname(i)), "operator"});
  });
  take(state, reaction, faults);
  if (!reaction.refused.empty()) return false;
  if (!excludes) {
    state.servers.accept_loss_for(i);
    return true;
  }
  state.servers.give_up(i);
  if (bounds_.any_planned_work()) state.orders.exclude(i);
  return true;
}

bool SmallWorld::exclude_stranger(WorldState& state, Name node, std::vector<Fault>& faults) {
  const Part::Reaction& reaction = cluster_.react(state.cluster, input(Input::exclude_stranger, number(node)), [&](engine::Engine&, const Part::Step& step) {
    step(engine::Ordered{"exclusions", Value::string(node.text(Thing::node)), "operator"});
  });
  take(state, reaction, faults);
  return reaction.refused.empty();
}

void SmallWorld::declare_adopted(WorldState& state, std::vector<Fault>& faults) {
  take(state, cluster_.react(state.cluster, input(Input::adopt), [&](engine::Engine&, const Part::Step& step) {
    const engine::Setup setup = setup_of_cluster(state.epoch > 1 ? state.epoch : 0, true);
    step(engine::RunStarted{setup.parameters, {}, {}, setup.server_facts});
  }), faults);
}

// ---------------------------------------------------------------------------------------------- agent runs

// The whole catalog: packages and snapshot, the files that the plan put in place, the event, if it waits for that.
void SmallWorld::begin_run(WorldState& state, std::size_t i, std::vector<Fault>& faults) {
  Member& one = state.members.at(i);
  rename(state, Thing::run, i);
  if (state.left.runs > 0) ++one.runs;
  one.run = free(state, Thing::run, i);
  if (one.process == Member::kNone) one.process = members_[i]->make(setups_[i]);
  state.servers.of(i).installed = true;
  state.servers.begin_run(i);
  const Part::State& process = members_[i]->of(one.process);
  providers_.apply(state.servers, process.files, process.files_number, {i});
  one.posted = process.wants_install;
  do_catalog(state, i, faults);
}

void SmallWorld::do_catalog(WorldState& state, std::size_t i, std::vector<Fault>& faults) {
  const Member& one = state.members.at(i);
  const std::string run = one.run.text(Thing::run);
  const std::uint32_t detail = number(one.run) | (one.posted ? 1U << 24U : 0U);
  take(state, i, members_[i]->react(one.process, input(Input::begin_run, detail), [&](engine::Engine&, const Part::Step& step) {
    step(engine::RunStarted{setups_[i].parameters, {}, {}, {}});
    if (one.posted) step(engine::EventPosted{"install_complete", {}, "Event[install_complete]"});
    engine::CatalogDone done;
    done.run = run;
    step(done);
  }), faults);
}

// The orchestrator has forgotten the member: the process is created again, and gets the events of this run again.
void SmallWorld::start_over(WorldState& state, std::size_t i, std::vector<Fault>& faults) {
  Member& one = state.members.at(i);
  one.process = members_[i]->make(setups_[i]);
  one.told = one.heard = 0;
  one.forgotten = false;
  do_catalog(state, i, faults);
}

// `told`: the process hears what came of it.
void SmallWorld::apply(WorldState& state, std::size_t i, bool told, bool dies, std::vector<Fault>& faults) {
  const Member& one = state.members.at(i);
  const Part::State& process = members_[i]->of(one.process);
  const std::uint32_t results = providers_.apply(state.servers, process.unsynced.front().resources, process.batch, {i, one.run, free(state, Thing::node, i), dies});
  if (!told) return;
  take(state, i, members_[i]->react(one.process, input(Input::synced, results), [&](engine::Engine& engine, const Part::Step& step) {
    step(engine::BatchSynced{engine.unsynced().front().id, providers_.results(results)});
  }), faults);
}

bool SmallWorld::applies_alone(const WorldState& state, std::size_t i) const {
  const std::vector<engine::Batch>& unsynced = members_[i]->of(state.members.at(i).process).unsynced;
  if (unsynced.empty()) return true;
  const auto& resources = unsynced.front().resources;
  return std::all_of(resources.begin(), resources.end(), [&](const Value& wanted) {
    const std::string& type = wanted.as_resource().type;
    return type == "File" || type == "Galera_certificate" || (type == "Galera_observe" && state.servers.of(i).phase == Server::Phase::stopped);
  });
}

// ---------------------------------------------------------------------------------------------- messages

void SmallWorld::tell_cluster(WorldState& state, std::size_t i, std::vector<Fault>& faults) {
  Member& one = state.members.at(i);
  one.known = one.was_known = true;
  one.excluded = false;
  const Letter letter = letters_.first(one.told);
  one.told = letters_.rest(one.told);
  note_orders(state, i, letter);
  const std::vector<engine::Message>& told = letters_.messages(letter);
  note_emergency_start(state, told);
  const bool reports = std::any_of(told.begin(), told.end(), [](const engine::Message& message) { return message.name == "reports"; });
  take(state, cluster_.react(state.cluster, input(Input::hear, letter), [&](engine::Engine&, const Part::Step& step) {
    for (engine::Message message : letters_.messages(letter)) {
      if (message.to.certname.empty()) message.to.resource = "Galera::Cluster[cluster_1]";
      message.to.certname = kOrchestrator;
      step(engine::Received{std::move(message)});
    }
  }), faults);
  if (reports) state.servers.be_reported(i, cluster_.of(state.cluster).name == "armed");
}

void SmallWorld::take(WorldState& state, std::size_t i, const Part::Reaction& reaction, std::vector<Fault>& faults) {
  Member& one = state.members.at(i);
  one.process = reaction.state;
  for (const auto& [_, letter] : reaction.sent) one.told = letters_.with(one.told, letter);
  add(faults, reaction.mishaps);
}

void SmallWorld::take(WorldState& state, const Part::Reaction& reaction, std::vector<Fault>& faults) {
  state.cluster = reaction.state;
  for (const auto& [receiver, letter] : reaction.sent) {
    for (std::size_t i = 0; i < bounds_.members; ++i) {
      if (receiver != setups_[i].identity.certname) continue;
      note_orders(state, i, letter);
      Member& one = state.members.at(i);             // one that is not known would discard what is meant for its former process
      if (one.known) one.heard = letters_.with(one.heard, letter);
    }
  }
  add(faults, reaction.mishaps);
}

// ---------------------------------------------------------------------------------------------- states

Names SmallWorld::names(const WorldState& state) const {
  Names all;
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    const Member& one = state.members.at(i);
    if (one.process != Member::kNone) all.add(members_[i]->of(one.process).names);
    all.add(Thing::run, one.run);
  }
  all.add(cluster_.of(state.cluster).names);
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    all.add(letters_.names(state.members.at(i).heard));
    all.add(letters_.names(state.members.at(i).told));
    all.add(letters_.names(state.members.at(i).line));
  }
  all.add(state.servers.names());
  return all;
}

// Names of earlier runs, boots … that are still in use are renumbered: which one had which name makes no difference.
void SmallWorld::rename(WorldState& state, Thing thing, std::size_t i) {
  const Renaming renaming = names(state).in_order(thing, i);
  if (renaming.changes_nothing()) return;
  state.cluster = cluster_.renamed(state.cluster, renaming);
  state.servers.rename(renaming);
  for (std::size_t other = 0; other < bounds_.members; ++other) {
    Member& one = state.members.at(other);
    if (one.process != Member::kNone) one.process = members_[other]->renamed(one.process, renaming);
    one.heard = letters_.renamed(one.heard, renaming);
    one.told = letters_.renamed(one.told, renaming);
    one.line = letters_.renamed(one.line, renaming);
    if (thing == Thing::run) renaming.apply(thing, one.run);
  }
}

void WorldState::Member::write(Key& key) const {
  key.put(process, heard, told, line, run, runs, static_cast<std::uint8_t>(known | was_known << 1 | forgotten << 2 | excluded << 3 | posted << 4 | lost << 5));
}

std::string SmallWorld::key(const WorldState& state) {
  Key key;
  state.servers.write(key);
  key.put(state.cluster, state.epoch, state.left, state.orders);
  for (std::size_t i = 0; i < state.servers.size(); ++i) state.members.at(i).write(key);
  return std::string(key.text());
}

}  // namespace plan::simulator
