// The planned work that operators have ordered in a small world. It is recorded apart from the cluster's plan, so that
// the plan can be checked against it.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "simulator/names.h"
#include "simulator/servers.h"

namespace plan::simulator {

struct Orders {
  Members maintenance = 0;
  Members stop = 0;        // all members, or none
  Members confirmed = 0;   // the cluster has their report that they stay stopped for the order
  Members overridden = 0;  // an operator has started them in an emergency, and the cluster does not know that yet
  std::array<std::uint8_t, kMostMembers>
      sent{};  // the id of each member's order in its last outlook, by number; 0: none
  // Planned work must leave half of so many members running. It only decreases, because a member may still carry out an
  // order that has ended; 0 once all were ordered to stop.
  std::uint8_t members = 0;
  Members restoring = 0;  // their last outlook has a restore, which stops and starts the cluster by itself

  void exclude(std::size_t i) {
    confirmed &= static_cast<Members>(~Servers::only(i));
    restoring &= static_cast<Members>(~Servers::only(i));
    sent.at(i) = 0;
    if (members > 0) --members;
  }
  void end_for(std::size_t i) {
    if (Servers::has(maintenance, i)) {
      maintenance &= static_cast<Members>(~Servers::only(i));
    } else {
      stop = 0;
    }
    confirmed &= static_cast<Members>(out() & ~Servers::only(i));
    overridden &= static_cast<Members>(out() & ~Servers::only(i));
  }
  [[nodiscard]] Members out() const { return maintenance | stop; }  // who has to stay stopped
  [[nodiscard]] bool is_to_restart(std::size_t i) const { return sent.at(i) != 0 && !Servers::has(out(), i); }
  [[nodiscard]] bool any() const { return out() != 0 || restoring != 0 || sent != decltype(sent){}; }
};

}  // namespace plan::simulator
