// Finds out whether an ordinary client is served: it logs in at the member's own address and port with an account that
// has no privileges, and runs a query.
//
// Only a failure that every such client would have is `refused`, and only on a member where the probe has succeeded
// before. Any other is `unknown`: a site may work in a way that the probe does not know. One thread owns it.
#pragma once

#include <chrono>
#include <optional>
#include <set>
#include <string>

#include "watch/member/seen.h"
#include "watch/meters/lock_meter.h"
#include "watch/sql/account_meter.h"
#include "watch/sql/accounts.h"
#include "watch/sql/session.h"
#include "watch/sql/table_survey.h"

namespace plan::watch {

// What the probe must know of a server that has answered.
struct ProbeTarget {
  int pid = 0;
  bool may_create_account = false;
  bool no_accounts = false;
  std::set<std::string> confirmed_samples = {};

  bool operator==(const ProbeTarget&) const = default;
};

// Nothing unless the server should serve clients, by its own account.
[[nodiscard]] std::optional<ProbeTarget> probe_target(int pid, const Answer& answer);

// The host in a wsrep_node_address, without brackets.
[[nodiscard]] std::string without_port(const std::string& address);

// Where clients on other machines connect. Nothing if the server listens only on the loopback interface.
[[nodiscard]] std::optional<std::string> client_host(const std::string& bind_address, const std::string& node_address);

class ClientProbe {
 public:
  using Clock = std::chrono::steady_clock;

  static constexpr std::chrono::seconds kTimeout{4};

  // `directory` has the probe's files, among them `client-address` if the site has set one.
  explicit ClientProbe(std::string directory) : directory_(std::move(directory)) {}

  // Also surveys the tables in each run. Only one program may do that, since it keeps files in `directory`.
  void follow_tables() { tables_.emplace(directory_); }
  Probed run(const ProbeTarget& target);

 private:
  // A failed login, which the server logs, and counts towards max_connect_errors
  struct Rejection {
    std::string circumstances;
    ClientCheck result;
    Clock::time_point first, last;
  };

  Probed run_as_root(const ProbeTarget& target);
  Probed survey(Session& root, const ProbeTarget& target);
  void repair_watch_account(Session& root);
  ClientCheck check(Session& session, const ProbeTarget& target);
  [[nodiscard]] ClientCheck weigh(ClientCheck result) const;

  std::string directory_;
  std::vector<Login> root_logins_ = logins_with("");
  std::optional<Rejection> rejection_, root_rejection_;
  Clock::time_point no_repair_before_{};
  int pid_ = 0;  // of the server that the rest describes
  std::optional<TableSurvey> tables_;
  std::int64_t last_own_write_ = 0;
  std::int64_t own_writes_ = 0;
  bool accounts_lost_ = false;
  AccountMeter account_meter_;
  LockMeter lock_meter_;
};

}  // namespace plan::watch
