#include "simulator/starts.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace plan::simulator {
namespace {

class Prelude {
 public:
  Prelude(SmallWorld& world, WorldState& state) : world_(world), state_(state) {}

  std::vector<explore::Fault> play() && {
    const auto start = static_cast<Start>(world_.bounds().formed);
    switch (start) {
      case Start::new_members:
      case Start::running: break;
      case Start::adopted: world_.adopt(state_); break;
      case Start::all_off: make({Kind::outage}); break;
      case Start::stopped: end_in_turn(End::stopped); break;
      case Start::killed: end_in_turn(End::killed); break;
      case Start::stale_copies:
      case Start::one_stale_view:
      case Start::stale_safe_to_bootstrap:
      case Start::watched_together:
      case Start::never_watched:
      case Start::never_seen_with_view:
      case Start::early_copy:
      case Start::copied_data: leave_stale_views(start); break;
      case Start::own_rows: leave_own_rows(); break;
      case Start::reported_force:
      case Start::reported_rival: report_other_rows(start); break;
      case Start::emergency: start_in_emergency(); break;
      case Start::ran_after_skip: run_again_after_skip(); break;
      case Start::slow_appliers: servers().lose_power_in_two_steps(kFirstTwo, true); break;
      case Start::one_slow_applier: servers().lose_power_in_two_steps(Servers::only(1), true); break;
      case Start::unwatched_slow_appliers: servers().lose_power_in_two_steps(kFirstTwo, false); break;
    }
    return std::move(faults_);
  }

 private:
  using End = Servers::End;
  using Kind = Move::Kind;
  static constexpr Members kFirstTwo = 0b011;

  Servers& servers() { return state_.servers; }
  void make(const Move& move) { state_ = world_.after(state_, move, faults_); }

  // The last server ends first, and the others write a row while they have a quorum. A killed one lacks the last row.
  void end_in_turn(End how) {
    for (std::size_t i = servers().size(); i-- > 0;) {
      servers().end_server(i, how, {});
      if (servers().may_write()) servers().write_row(Servers::only(0));
    }
  }

  // The server's disk names a component that it had with `other`, by Galera's own record or by the copy from a stop.
  void set_stale_view(std::size_t i, std::size_t other, bool by_galera) {
    Server& one = servers().of(i);
    one.companions = {one.companions.front(), other == i ? Name{} : servers().of(other).companions.front()};
    if (!by_galera) return;
    one.last_view = static_cast<Members>(Servers::only(i) | Servers::only(other));
    one.node = one.companions.front();
  }

  // The first member has the newest rows, and the disks of the others name a component without it.
  void leave_stale_views(Start start) {
    end_in_turn(End::stopped);
    if (start == Start::stale_safe_to_bootstrap) return set_stale_view(2, 2, false);
    set_stale_view(2, 1, start != Start::stale_copies);
    if (start == Start::one_stale_view) return;
    set_stale_view(1, 2, start != Start::stale_copies && start != Start::early_copy);
    servers().of(1).has_early_copy = start == Start::early_copy;
    if (start == Start::copied_data) servers().of(2).synced_as = servers().of(1).disk;
    servers().report_views(start == Start::watched_together ? Servers::Watched::together
                           : start == Start::never_watched  ? Servers::Watched::never
                                                            : Servers::Watched::alone);
  }

  void leave_own_rows() {
    end_in_turn(End::killed);
    servers().of(2).seqno = static_cast<std::int8_t>(servers().of(0).seqno + 1);
  }

  void report_other_rows(Start start) {
    end_in_turn(End::killed);
    if (start == Start::reported_force) {
      servers().force_primary(2);
    } else {
      servers().of(0).recorded = servers().of(1).recorded = kFirstTwo;
      servers().of(2).recorded = Servers::only(2);
      servers().of(2).other_rows = true;
    }
    run_agent(2);
    servers().dispute(2);
  }

  // Only the member with the highest position may be started like this.
  void start_in_emergency() {
    leave_own_rows();
    for (std::uint8_t i = 0; i < 3; ++i) make({Kind::prepare, i});
    make({Kind::emergency_start, 2, kFirstTwo});
  }

  // The cluster goes on without the third member. Then Galera restores it unobserved, and the third gets the last row.
  void run_again_after_skip() {
    end_in_turn(End::killed);
    run_agent(0);
    run_agent(1);
    for (const Move& move : std::initializer_list<Move>{{Kind::stop_waiting},
                                                        {Kind::outage},
                                                        {Kind::power_on, 0},
                                                        {Kind::power_on, 1},
                                                        {Kind::go_on, 0},
                                                        {Kind::power_on, 2},
                                                        {Kind::go_on, 2}}) {
      make(move);
    }
    servers().end_server(0, End::killed, {});
    servers().write_row(Servers::only(2));
    servers().end_server(1, End::killed, {});
    servers().end_server(2, End::killed, {});
  }

  // A whole run, which waits for nothing.
  void run_agent(std::uint8_t i) {
    make({Kind::begin_run, i});
    while (!state_.members.at(i).run.empty()) {
      const std::vector<Move> moves = world_.moves(state_);
      make(*std::find_if(moves.begin(), moves.end(), [i](const Move& one) {
        return one.member == i && (one.kind == Kind::tell || one.kind == Kind::hear || one.kind == Kind::apply ||
                                   one.kind == Kind::end_run);
      }));
    }
  }

  SmallWorld& world_;
  WorldState& state_;
  std::vector<explore::Fault> faults_;
};

}  // namespace

std::vector<explore::Fault> reach_start(SmallWorld& world, WorldState& state) {
  const auto start = static_cast<Start>(world.bounds().formed);
  if (start > Start::unwatched_slow_appliers || (start > Start::killed && world.bounds().members != 3)) {
    return {{"start", "'formed' must be 0 to 5, or with three members 6 to 21"}};
  }
  return Prelude(world, state).play();
}

}  // namespace plan::simulator
