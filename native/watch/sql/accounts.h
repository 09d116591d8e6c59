// The watcher's accounts: galera_probe, without privileges, for the client probe; and galera_watch for all polling,
// which therefore outlasts a new password of root, and can be left out of an audit log.
//
// Each member creates them for itself, with its own passwords and outside of replication and binary log. That moves no
// seqno, waits for no other member, and can be repeated whenever a state transfer or a restore replaces the accounts.
// The name is the same everywhere, so that an operator's GRANT applies on all members.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "watch/sql/session.h"

namespace plan::watch {

struct ProbeAccount {
  static constexpr const char* kName = "galera_probe";

  std::string password;
  std::string definition = {};  // changes with its options and global privileges
  bool skips_init_connect = false;
};

// `directory` keeps the password. Without `may_create`, an account that is missing or has another one is an error.
[[nodiscard]] Result<ProbeAccount> ensure_probe_account(Session& root, const std::string& directory, bool may_create);

// Creates galera_watch, or repairs its password and privileges.
[[nodiscard]] Status ensure_watch_account(Session& root, const std::string& directory);
// Empty until the account exists.
[[nodiscard]] std::string watch_password(const std::string& directory);
// In the order in which to try them: galera_watch if it has a password, then root.
[[nodiscard]] std::vector<Login> logins_with(const std::string& password);

}  // namespace plan::watch
