// Whether a load balancer should send clients to this member, by the rules of Percona's script clustercheck, and never to one
// that would refuse them or is stuck. A member that the watcher cannot check stays available.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "watch/seen.h"

namespace plan::watch {

struct AvailabilityRules {
  bool when_donor = false;       // AVAILABLE_WHEN_DONOR
  bool when_read_only = true;    // AVAILABLE_WHEN_READONLY
};

struct Availability {
  bool available = false;
  std::string text;              // why, or why not
  std::string cause = "fault";   // for the plan; or "available", "donor", "read_only", "draining", "disabled"
  std::string state = {};        // for galera::haproxy: see Elector::answer_load_balancer
};

// `seen`: the members of this node, each with nothing where no young look is at hand. `drained`: the InvocationID of a
// server that is being drained. Only one that is otherwise available says so, because load balancers leave it its clients.
[[nodiscard]] Availability availability(const std::vector<std::optional<Seen>>& seen, const AvailabilityRules& rules,
                                        std::string_view drained = {});

// For a proxy's read port: "open" to new clients, "keep" only the present ones, or "closed".
[[nodiscard]] std::string_view reader_access(const Seen& seen, const Availability& general);

// Whether a member can be the writer
enum class Fitness : std::uint8_t {
  unfit,
  leaving,   // it works, but is drained or disabled
  reserve,   // it is a donor or desynced, or has lost its accounts, and is better than no writer
  busy,      // that is brief or allowed, or it is short of connections or disk space: it keeps the clients that it has
  fit,
  unknown,   // the watcher cannot check it
};

[[nodiscard]] Fitness writer_fitness(Seen seen, AvailabilityRules rules, bool sends_clients_away);

}  // namespace plan::watch
