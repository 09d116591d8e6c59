// Inconsistency votes in a small world, and the gate that data passes before it is replaced (S31).
#include <bit>

#include "simulator/servers.h"

namespace plan::simulator {

// As in Galera, the loser gives up its state UUID, leaves in order and keeps running. One of two loses a tie.
void Servers::vote_out(std::size_t i, bool has_room) {
  const bool tied = std::popcount(component()) == 2;
  end_server(i, End::disconnected, {});
  Server& one = all_.at(i);
  one.verdict = tied ? Server::Verdict::tied : Server::Verdict::outvoted;
  one.interrupted = one.last_copy = true;
  one.no_room = !has_room;
}

void Servers::report_tie(Members parked) {
  for (std::size_t i = 0; i < size_; ++i) {
    Server& one = all_.at(i);
    if (has(parked, i) && one.history != 0 && !one.gives_up_all) one.last_copy = true;
  }
}

void Servers::allow_replacement(std::size_t i, bool discard) {
  Server& one = all_.at(i);
  one.chosen = true;
  one.may_discard = one.may_discard || discard;
}

// These two mirror lib/puppet_x/galera/member/clearance.rb.
bool Servers::gate_refuses(std::size_t i, bool full_transfer, const Gate& gate) const {
  const Server& one = all_.at(i);
  const bool needed = full_transfer || one.verdict != Server::Verdict::none;
  return needed && one.no_room && !one.gives_up_all && gate.keep == Gate::Keep::always;
}

void Servers::pass_gate(std::size_t i, bool full_transfer, const Gate& gate) {
  Server& one = all_.at(i);
  if (!full_transfer && one.verdict == Server::Verdict::none) return;
  if (one.verdict == Server::Verdict::tied && !one.chosen && !one.given_up && given_up_ == 0) {
    wrong("the loser of a tied vote is replaced although no operator has chosen");
  }
  const bool kept = gate.keep != Gate::Keep::never && !one.no_room;
  one.last_copy = (one.last_copy || one.other_rows) && !kept && !one.may_discard;
  one.verdict = Server::Verdict::none;
  one.gives_up_all = true;
  one.left_at = -1;
  if (gate.rebuild != 0) one.rebuilt = gate.rebuild;
}

}  // namespace plan::simulator
