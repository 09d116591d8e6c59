// What may happen next in a small world.
#include <algorithm>
#include <array>
#include <bit>

#include "simulator/small_world.h"

namespace plan::simulator {

using values::Value;

std::vector<Move> SmallWorld::moves(const WorldState& state) const {
  std::vector<Move> all;
  if (state.servers.is_split_by_consent()) return all;
  constexpr std::size_t kUsual = 16;
  all.reserve(kUsual);
  bool may_wait = false;
  for (std::uint8_t i = 0; i < bounds_.members; ++i) {
    add_moves_of(state, i, all);
    may_wait = may_wait || waits(state, i);
  }
  if (may_wait && state.left.pauses > 0) all.push_back({Move::Kind::wait});
  if (state.servers.may_catch_up()) all.push_back({Move::Kind::catch_up});
  add_trouble(state, all);
  if (state.left.delays > 0 && state.left.surprises > 0) return all;
  const auto prompt = [&](const Move& one) { return is_prompt(state, one); };
  if (std::any_of(all.begin(), all.end(), prompt)) {
    std::erase_if(all, [&](const Move& one) { return !prompt(one) && !is_break(one) && (is_trouble(one) ? state.left.surprises : state.left.delays) == 0; });
  }
  return all;
}

bool SmallWorld::anything_prompt(const WorldState& state) const {
  std::vector<Move> all;
  for (std::uint8_t i = 0; i < bounds_.members; ++i) add_moves_of(state, i, all);
  return std::any_of(all.begin(), all.end(), [&](const Move& one) { return is_prompt(state, one); });
}

void SmallWorld::add_moves_of(const WorldState& state, std::uint8_t i, std::vector<Move>& all) const {
  using Kind = Move::Kind;
  const Member& one = state.members.at(i);
  const Server& server = state.servers.of(i);
  // Members are alike: who is heard first is called the first.
  const bool its_turn = std::all_of(state.members.begin(), state.members.begin() + i, [](const Member& other) { return other.was_known; });
  if (one.told != 0 && !one.run.empty() && !one.forgotten && its_turn) all.push_back({Kind::tell, i});
  if (!server.up) {
    all.push_back({Kind::power_on, i});
    return;
  }
  if (server.joins()) all.push_back({Kind::go_on, i});
  if (server.job.state == RestoreJob::State::running) all.insert(all.end(), {{Kind::finish_job, i}, {Kind::finish_job, i, 1}, {Kind::finish_job, i, 2}});
  if (one.run.empty()) {
    if (state.left.runs == 0 || one.runs < state.left.runs) all.push_back({Kind::begin_run, i});
    return;
  }
  if (one.forgotten) {
    all.push_back({Kind::start_over, i});
  } else if (one.heard != 0 && one.known) {
    all.push_back({Kind::hear, i});
  }
  const bool in_sync = one.told == 0 && one.heard == 0 && !one.forgotten;
  if (requests(state, i, "Galera_reboot")) all.insert(all.end(), {{Kind::apply, i}, {Kind::apply, i, 1}});
  else if (!members_[i]->of(one.process).unsynced.empty()) all.push_back({Kind::apply, i});
  else if (in_sync) all.push_back({Kind::end_run, i});
  else if (state.left.breaks > 0) all.push_back({Kind::end_run, i, 1});
}

void SmallWorld::add_trouble(const WorldState& state, std::vector<Move>& all) const {
  using Kind = Move::Kind;
  const Bounds& left = state.left;
  bool anybody_began = false;
  const Members there = state.servers.component();
  for (std::uint8_t i = 0; i < bounds_.members; ++i) {
    const Member& one = state.members.at(i);
    const bool up = state.servers.of(i).up;
    anybody_began = anybody_began || one.process != Member::kNone;
    if (!up && left.exclusions > 0 && one.was_known && !one.excluded) all.push_back({Kind::exclude, i});
    if (!up && left.fences > 0 && !state.servers.of(i).fenced) all.push_back({Kind::fence, i});
    if (!up && left.disks > 0) all.push_back({Kind::lose_disk, i});
    if (!up && left.forgets > 0 && one.process != Member::kNone) all.push_back({Kind::forget, i});
    if (left.rows > 0 && state.servers.may_write() && Servers::has(there, i) && there != Servers::only(i)) {
      all.push_back({Kind::write, i, 1});            // only this one has it at once
    }
    if (left.ddls > 0 && Servers::has(there, i)) all.push_back({Kind::ddl, i, 1});
    if (left.splits > 0 && std::popcount(there) > 2) all.push_back({Kind::split, i});
    if (left.votes > 0 && Servers::has(there, i) && there != Servers::only(i)) all.insert(all.end(), {{Kind::vote, i}, {Kind::vote, i, 1}});
    if (left.restores > 0 && std::popcount(there) == bounds_.members) all.insert(all.end(), {{Kind::restore, i}, {Kind::restore, i, 1}});
    if (left.kills > 0 && state.servers.of(i).phase != Server::Phase::stopped) {
      all.insert(all.end(), {{Kind::end_server, i}, {Kind::end_server, i, 1}, {Kind::end_server, i, 2}});
      if (Servers::has(there, i) || state.servers.of(i).phase == Server::Phase::starting) all.push_back({Kind::end_server, i, 3});
    }
    if (!up || left.cuts == 0) continue;
    all.push_back({Kind::cut, i});
    if (one.run.empty() || members_[i]->of(one.process).unsynced.empty()) continue;
    all.push_back({Kind::cut_after, i});
    if (requests(state, i, "Galera_bootstrap")) all.push_back({Kind::cut_within, i});
  }
  if (left.rows > 0 && state.servers.may_write()) all.push_back({Kind::write});
  if (left.ddls > 0 && there != 0) all.push_back({Kind::ddl});
  if (left.transfers > 0 && there != 0) all.insert(all.end(), {{Kind::slow_transfer, 0, 1}, {Kind::slow_transfer, 0, 2}});
  if (left.absences > 0 && cluster_.of(state.cluster).waits_for_time) all.push_back({Kind::stop_waiting});
  if (left.losses > 0) all.push_back({Kind::lose_store});
  if (left.outages > 0 && anybody_began) all.push_back({Kind::outage});
  if (bounds_.any_planned_work()) add_commands(state, all);
  if (left.any_emergency()) add_emergency_commands(state, all);
}

bool SmallWorld::is_trouble(const Move& move) {
  using Kind = Move::Kind;
  constexpr std::array kTrouble{Kind::write, Kind::outage, Kind::cut, Kind::cut_after, Kind::cut_within, Kind::exclude, Kind::lose_store, Kind::lose_disk, Kind::forget,
                                Kind::ddl, Kind::split, Kind::restore, Kind::end_server, Kind::slow_transfer, Kind::vote, Kind::stop_waiting, Kind::fence};
  return is_break(move) || is_command(move) || std::find(kTrouble.begin(), kTrouble.end(), move.kind) != kTrouble.end();
}

bool SmallWorld::is_prompt(const WorldState& state, const Move& move) const {
  using Kind = Move::Kind;
  if (move.kind == Kind::end_run) return move.variant == 0 && !members_[move.member]->of(state.members.at(move.member).process).may_go_on;
  if (move.kind != Kind::apply) return move.kind == Kind::hear || move.kind == Kind::tell || move.kind == Kind::start_over;
  const auto& resources = members_[move.member]->of(state.members.at(move.member).process).unsynced.front().resources;
  return std::none_of(resources.begin(), resources.end(), [](const Value& wanted) {
    const std::string& type = wanted.as_resource().type;
    return type == "Galera_bootstrap" || type == "Galera_member" || type == "Galera_stop" || type == "Galera_reboot" || type == "Galera_swap" ||
           (type == "Galera_drain" && wanted.as_resource().title != "end");
  });
}

bool SmallWorld::requests(const WorldState& state, std::size_t i, std::string_view type) const {
  const std::vector<engine::Batch>& unsynced = members_[i]->of(state.members.at(i).process).unsynced;
  if (unsynced.empty()) return false;
  const auto& resources = unsynced.front().resources;
  return std::any_of(resources.begin(), resources.end(), [type](const Value& wanted) { return wanted.as_resource().type == type; });
}

bool SmallWorld::waits(const WorldState& state, std::size_t i) const {
  const Member& one = state.members.at(i);
  return !one.run.empty() && members_[i]->of(one.process).unsynced.empty() && members_[i]->of(one.process).waits_for_time;
}

}  // namespace plan::simulator
