// The account with which the client probe logs in. It has no privileges.
//
// Each member creates it for itself, with its own password and outside of replication and binary log. That moves no
// seqno, waits for no other member, and can be repeated whenever a state transfer or a restore replaces the accounts.
// The name is the same everywhere, so that an operator's GRANT applies on all members.
#pragma once

#include <string>

#include "base/result.h"
#include "watch/session.h"

namespace plan::watch {

struct ProbeAccount {
  static constexpr const char* kName = "galera_probe";

  std::string password;
  std::string definition = {};  // changes with its options and global privileges
  bool skips_init_connect = false;
};

// `directory` keeps the password. Without `may_create`, an account that is missing or has another one is an error.
[[nodiscard]] Result<ProbeAccount> ensure_probe_account(Session& root, const std::string& directory, bool may_create);

}  // namespace plan::watch
