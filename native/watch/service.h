// galera-watch as a service: the cards, the health check, and what systemd wants to know.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "watch/duties/availability.h"
#include "watch/watcher.h"

namespace plan::watch {

struct Options {
  std::string cards = "/var/lib/galera-watch";
  WatcherSettings watcher = {};
  std::optional<std::uint16_t> health_port = {};   // nothing: no health check
  std::string health_address = {};                 // empty: all addresses
  AvailabilityRules rules = {};
  std::chrono::seconds handover_timeout{3};        // how long a leaving writer waits for its clients
  std::string maintenance = "/var/tmp/clustercheck.disabled";   // while this file exists, the member is not available
  std::string drained = "/var/lib/galera-member/drained";       // has the InvocationID of a server that is being drained
};

// Until SIGTERM or SIGINT. Called before there is another thread.
Status run_service(const Options& options);

}  // namespace plan::watch
