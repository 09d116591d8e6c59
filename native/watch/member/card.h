// The card that an agent run leaves for the watcher (lib/puppet_x/plan/watcher/watch_card.rb): which database server is watched for
// which process, whom to tell of it, and how an agent run is started on this node.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "transport/failover_client.h"
#include "values/value.h"

namespace plan::watch {

struct Agent {
  std::vector<std::string> command = {}; // program and arguments of one run
  std::string catalog = {};              // the file that it applies; empty in cards from before 0.3.0
  std::string last_run = {};             // the file in which runs note why they could not help; likewise
  std::string run_lock;                  // Puppet's agent_catalog_run_lockfile
  std::string disabled_lock;             // Puppet's agent_disabled_lockfile
  std::chrono::seconds interval{1800};   // Puppet's runinterval
  bool daemon_can_wait = false;          // the catalog does not manage Puppet's daemon, so no run waits for its start
};

struct Card {
  values::ProcessIdentity process;
  std::string cluster;
  std::string service;                   // of the database server: "mariadb.service"
  std::string orchestrator;              // URL
  transport::TlsSettings tls;
  std::optional<transport::Proxy> proxy;
  transport::Failover failover;
  Agent agent;
};

// Errors "malformed" name the field.
[[nodiscard]] Result<Card> read_card(std::string_view text);

}  // namespace plan::watch
