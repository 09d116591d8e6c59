// The watcher's call to the orchestrator:
//
//   POST /plan/v1/processes/{certname}/{resource, percent-encoded}/watch
//   request   {"protocol": 1, "cluster": "cluster_1", "known": "", "wait_ms": 4500, "seen": {"server": "running", …}}
//   reply     {"protocol": 1, "known": "7f3a", "run": null | {"reason": "the database server of db1 failed"}}
//
// The orchestrator holds a call while `known` is what it would answer. `run` says that this member's agent should run now.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "values/value.h"
#include "watch/member/seen.h"

namespace plan::watch {

struct Reply {
  std::string known;
  std::optional<std::string> run = {};   // why
  std::string health = {};               // of the cluster
  Verdicts verdicts = {};

  bool operator==(const Reply&) const = default;
};

[[nodiscard]] std::string watch_path(const values::ProcessIdentity& process);
[[nodiscard]] std::string write_call(const std::string& cluster, const std::string& known, std::chrono::milliseconds wait,
                                     const Seen& seen);
// For `puppet galera status` on this member (lib/puppet_x/galera/cli/local_status.rb).
[[nodiscard]] std::string write_local_status(const std::string& cluster, const std::string& health, const Seen& seen);
[[nodiscard]] Result<Reply> read_reply(std::string_view body);

}  // namespace plan::watch
