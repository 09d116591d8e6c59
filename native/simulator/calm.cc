#include "simulator/calm.h"

#include <algorithm>
#include <array>
#include <bit>

#include "simulator/starts.h"

namespace plan::simulator {
namespace {

using explore::Fault;
using Kind = Move::Kind;

constexpr int kRounds = 16;                          // of agent runs
constexpr std::size_t kSteps = 1'500;                // in all: more are a circle that does not close
constexpr std::size_t kLooks = 12;                   // in one run, a second apart
constexpr std::size_t kRemembered = 150'000'000;     // states with a way out, 3 GB; forgetting them only costs time

// What can be done comes before waiting.
constexpr std::array kDeeds{Kind::power_on, Kind::start_over, Kind::tell, Kind::hear, Kind::go_on, Kind::apply, Kind::finish_job};

std::optional<Move> find(const std::vector<Move>& moves, Kind kind) {
  const auto found = std::find_if(moves.begin(), moves.end(), [kind](const Move& one) { return one.kind == kind; });
  return found == moves.end() ? std::nullopt : std::optional(*found);
}

}  // namespace

// Each begins a run once in a round, and ends it when nothing is left to wait for.
std::optional<Move> Calm::next_deed(const WorldState& state, const std::vector<Move>& moves, Members began) const {
  for (const Kind kind : kDeeds) {
    const auto found = std::find_if(moves.begin(), moves.end(), [&](const Move& one) { return one.kind == kind && !(kind == Kind::power_on && Servers::has(switched_off(state), one.member)); });
    if (found != moves.end()) return *found;
  }
  const auto last = std::find_if(moves.begin(), moves.end(), [&](const Move& one) {
    return one.kind == Kind::begin_run ? !Servers::has(began, one.member) : one.kind == Kind::end_run && world_.is_prompt(state, one);
  });
  return last == moves.end() ? std::nullopt : std::optional(*last);
}

// A way that needed an operator is no proof for a course in which none may be needed.
std::string Calm::key_of(const WorldState& state) const {
  return SmallWorld::key(state) + static_cast<char>(gone_) + static_cast<char>(everything_is_there_);
}

bool Calm::step(WorldState& state, const Move& move) {
  if (move.kind == Kind::end_run) last_words_.at(move.member) = state.members.at(move.member).process;
  state = world_.after(state, move, faults_);
  if (state.servers.is_split_by_consent()) return false;
  std::string key = key_of(state);
  if (good_.contains(key)) return false;
  way_.push_back(std::move(key));
  return true;
}

// All agents run at the same time, until each has done what it can.
bool Calm::run_all(WorldState& state) {
  std::size_t looks = 0;
  last_words_.fill(WorldState::Member::kNone);
  Members began = 0;
  for (;;) {
    const std::vector<Move> moves = world_.moves(state);
    std::optional<Move> move = next_deed(state, moves, began);
    if (!move && looks++ < kLooks) move = find(moves, Kind::wait);
    if (!move || way_.size() > kSteps) break;
    if (move->kind == Kind::begin_run) began |= Servers::only(move->member);
    if (!step(state, *move)) return false;
  }
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    if (!state.members.at(i).run.empty() && !step(state, {Kind::end_run, i})) return false;
  }
  return true;
}

// The others must get on without a member that is in maintenance, so its machine stays off.
Members Calm::switched_off(const WorldState& state) const {
  Members off = gone_;
  for (std::size_t i = 0; i < state.servers.size(); ++i) {
    if (!state.servers.of(i).up && Servers::has(state.orders.maintenance & state.orders.confirmed, i)) off |= Servers::only(i);
  }
  return off;
}

bool Calm::whole(const WorldState& state) const {
  const Orders& orders = state.orders;
  const Members off = switched_off(state);
  for (std::size_t i = 0; i < state.servers.size(); ++i) {
    const WorldState::Member& one = state.members.at(i);
    if (Servers::has(off, i)) continue;
    if (!one.known || one.told != 0 || orders.is_to_restart(i)) return false;
    if (Servers::has(orders.restoring, i) || state.servers.of(i).job.is_open()) return false;
    if (Servers::has(orders.out(), i) ? !Servers::has(orders.confirmed, i) : state.servers.of(i).drained) return false;
  }
  const auto all = static_cast<Members>(state.servers.all() & ~gone_ & ~orders.out());
  if (state.servers.component() != all || state.servers.other_rows(all)) return false;
  return all == 0 || (world_.waits_for(state).empty() && (off != gone_ || !world_.has_given_turn(state)));
}

void Calm::end_orders(WorldState& state) {
  if (state.orders.stop != 0) world_.command(state, {Kind::start}, faults_);
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    if (Servers::has(state.orders.maintenance, i)) world_.command(state, {Kind::end_maintenance, i}, faults_);
  }
}

// The cluster may only wait for that if the member has rows that all others lack.
bool Calm::end_awaited_maintenance(WorldState& state) {
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    if (world_.waits_for(state).find("'puppet galera maintenance cluster_1 " + Servers::certname(i) + " off") == std::string::npos) continue;
    if (everything_is_there_ && !state.servers.alone_has_newest(i)) {
      faults_.push_back({"maintenance", "the cluster waits for a member in maintenance, though another one has all rows", world_.describe(state)});
    }
    return world_.command(state, {Kind::end_maintenance, i}, faults_);
  }
  return false;
}

// Only a tied vote, or a lack of room, may need that.
bool Calm::rebuild_as_advised(WorldState& state) {
  const std::string waits = world_.waits_for(state);
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    const std::string command = "'puppet galera rebuild cluster_1 " + Servers::certname(i);
    if (waits.find(command) == std::string::npos) continue;
    const bool discard = waits.find(command + " --discard") != std::string::npos;
    if (!discard && state.servers.of(i).verdict == Server::Verdict::outvoted) {
      faults_.push_back({"vote", "an operator has to choose, though a majority has decided", world_.describe(state)});
    }
    return world_.command(state, {Kind::rebuild, i, static_cast<std::uint8_t>(discard)}, faults_);
  }
  return false;
}

std::optional<Fault> Calm::look(const WorldState& from) {
  if (told_ || from.servers.is_split_by_consent()) return std::nullopt;
  WorldState state = from;
  const Bounds& all = world_.bounds();
  everything_is_there_ = from.left.disks == all.disks && from.left.exclusions == all.exclusions &&
                         from.left.splits == all.splits && from.left.restores == all.restores && !from.servers.has_taken_risks();
  gone_ = 0;
  if (auto fault = go(state)) return fault;
  for (std::size_t i = 0; i < from.servers.size(); ++i) {
    if (from.members.at(i).excluded && !from.servers.of(i).up) gone_ |= Servers::only(i);
  }
  if (gone_ == 0 || std::popcount(gone_) == static_cast<int>(from.servers.size())) return std::nullopt;
  state = from;
  return go(state);
}

std::optional<Fault> Calm::form(SmallWorld& world) {
  if (world.bounds().formed == 0) return std::nullopt;
  WorldState state = world.start();
  if (const auto fault = Calm(world).go(state)) return Fault{"form", "no cluster forms: " + fault->message, fault->details};
  if (const std::vector<Fault> faults = reach_start(world, state); !faults.empty()) return faults.front();
  state.bound(world.bounds());
  world.begin_with(state);
  return std::nullopt;
}

std::optional<Fault> Calm::go(WorldState& state) {
  state.bound({.outages = 0, .surprises = 0, .pauses = Bounds::kAny, .rows = 0});  // whatever trouble may still come: here it does not
  way_ = {key_of(state)};
  if (good_.contains(way_.front())) return std::nullopt;
  faults_.clear();
  bool ends_well = false;
  int whole_rounds = 0;                              // one after the other: it stays so
  const int rounds = state.orders.any() ? 2 * kRounds : kRounds;
  for (int round = 0; round < rounds && !ends_well; ++round) {
    for (std::size_t i = 0; i < state.servers.size(); ++i) {      // only then may the cluster wait for a repair
      if (state.servers.alone_has_newest(i)) state.servers.of(i).fenced = false;
    }
    ends_well = !run_all(state);
    whole_rounds = whole(state) ? whole_rounds + 1 : 0;
    const bool nobody_is_left = state.orders.maintenance != 0 && (state.orders.maintenance | gone_) == state.servers.all();
    if (!ends_well && state.orders.out() != 0 && (whole_rounds == 2 || nobody_is_left)) {
      end_orders(state);
      whole_rounds = 0;
      continue;
    }
    ends_well = ends_well || whole_rounds == 2;
    if (whole_rounds > 0 || ends_well || end_awaited_maintenance(state) || rebuild_as_advised(state)) continue;
    const bool ambiguous = state.servers.last_component_is_ambiguous();
    const bool named = exclude_by_galera_name(state);
    if (named ? ambiguous : !help(state)) continue;
    if (everything_is_there_) faults_.push_back({"operator", "an operator has to decide, though all data is there", world_.describe(state) + world_.messages(state)});
  }
  told_ = !faults_.empty() || !ends_well;
  if (!faults_.empty()) return Fault{"calm " + faults_.front().id, "when all goes well from here: " + faults_.front().message, faults_.front().details};
  if (!ends_well) return Fault{"no way out", "there is no way out: agents run, and the cluster is not whole", world_.describe(state) + world_.messages(state)};
  if (good_.size() > kRemembered) good_ = {};
  for (const std::string& key : way_) good_.insert(key);
  return std::nullopt;
}

bool Calm::exclude_by_galera_name(WorldState& state) {
  const std::string messages = world_.messages(state);
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    for (const Name node : state.servers.of(i).companions) {
      const bool named = !node.empty() && messages.find("MEMBER is its UUID in Galera: " + node.text(Thing::node)) != std::string::npos;
      if (named && world_.exclude_stranger(state, node, faults_)) return true;
    }
  }
  return false;
}

// An operator moves data away that does not fit, excludes whose data is gone, and starts with what there is, when a message says so.
bool Calm::help(WorldState& state) {
  std::string messages = world_.messages(state);
  for (std::size_t i = 0; i < state.servers.size(); ++i) {
    if (last_words_.at(i) != WorldState::Member::kNone) messages += world_.messages_of(i, last_words_.at(i));
  }
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    const bool does_not_fit = messages.find("\ndb" + std::to_string(i + 1) + ": waiting for an empty ") != std::string::npos;
    if (does_not_fit && !state.servers.synced(i)) {
      state.servers.make_empty(i);
      return true;
    }
  }
  // Members that never come back are excluded before those that have only lost their data.
  for (const bool back : {false, true}) {
    for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
      if (back ? !state.members.at(i).lost : !Servers::has(gone_, i)) continue;
      if (messages.find("'puppet galera exclude cluster_1 ") != std::string::npos && world_.order(state, "exclusions", i, faults_)) return true;
    }
  }
  if (messages.find("'adopt => true'") != std::string::npos) {
    world_.declare_adopted(state, faults_);
    return true;
  }
  const std::string command = "'puppet galera bootstrap cluster_1 ";
  const std::size_t at = messages.find(command);
  if (at == std::string::npos) return false;
  const std::string named = messages.substr(at + command.size(), 3);
  std::optional<std::uint8_t> best;                  // where any MEMBER will do, the one with the newest data
  for (std::uint8_t i = 0; i < state.servers.size(); ++i) {
    if (Servers::has(gone_, i) || (named != "db" + std::to_string(i + 1) && named != "MEM")) continue;
    if (!best || state.servers.of(i).seqno > state.servers.of(*best).seqno) best = i;
  }
  if (best && Servers::has(state.orders.maintenance, *best)) return world_.command(state, {Kind::end_maintenance, *best}, faults_);
  return best && world_.order(state, "accepted_losses", *best, faults_);
}

}  // namespace plan::simulator
