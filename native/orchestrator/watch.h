// What the watcher of a member sees of its database server between two agent runs. It is kept in memory, shown to people, who
// find its changes in the time line, and never evidence: a pure function of the plan, `overview`, turns it into the health of
// the cluster, and says whose agent should run now.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "engine/engine.h"
#include "orchestrator/store/store.h"

namespace plan::orchestrator {

// A watcher speaks every five seconds, and when something changes.
inline constexpr std::chrono::milliseconds kWatcherSilence{11'000};
// How long an agent run counts for a member without a watcher, unless who asks says otherwise: agents run every half hour.
inline constexpr std::chrono::milliseconds kReportAge{std::chrono::minutes(40)};
// What has been the same for so long does not change by itself any more.
inline constexpr std::chrono::milliseconds kSteady{10'000};
// The worst first
inline constexpr std::array<std::string_view, 8> kHealths = {"failed",  "down",    "blocked",     "degraded",
                                                             "stopped", "unknown", "maintenance", "healthy"};

struct Sighting {
  boost::json::object seen;
  engine::Instant heard, since;  // since: the same was seen all the time, but for positions
  std::string address = {};      // from which it came
  bool has_rival = false;        // two machines take turns to report as this member
};

// Why the agent of a member should run now; empty: it need not. Each answer has a number of its own.
struct CallForRun {
  std::string reason;
  std::uint64_t number = 1;
};

// What a plan says of its cluster.
struct Told {
  boost::json::value answer;     // of the plan's function `overview`
  bool by_plan = false;          // false: it has none, or that failed
};

// What was shown of a process last, and what that rests on.
struct View {
  std::uint64_t revision = 0;
  std::string ages;              // a letter for each member
  boost::json::value answer;
};

// The hosts that have reported that they reach no member's watcher, by certname, with the time of their last report
using BlindHosts = std::map<std::string, engine::Instant>;

// What a replica has last reported
struct ReplicaReport {
  boost::json::object status;
  engine::Instant heard;
};

}  // namespace plan::orchestrator
