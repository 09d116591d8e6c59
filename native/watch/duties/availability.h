// The health port's answer for a node, from the duties of its members. It follows Percona's script clustercheck.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "watch/duties/duties.h"

namespace plan::watch {

struct Availability {
  bool available = false;
  std::string text;             // why, or why not
  std::string cause = "fault";  // for the plan; or "available", "donor", "read_only", "draining", "disabled"
  std::string state = {};       // for galera::haproxy: see Elector::answer_load_balancer
  std::string duties = {};      // see duty_header()
  std::size_t proxies = 0;      // for other members: how many reach this one
  std::string disk = {};        // for other members: see disk_header()
};

// `drained`: the InvocationID of a server that is being drained
[[nodiscard]] bool is_drained(const Seen& seen, std::string_view drained);

// `seen`: the members of this node, each with nothing if it has no recent poll. Such a member stays available.
[[nodiscard]] Availability availability(const std::vector<std::optional<Seen>>& seen, const AvailabilityRules& rules,
                                        std::string_view drained = {}, bool disabled = false,
                                        bool has_displaced = false, bool has_no_successor = false);

}  // namespace plan::watch
