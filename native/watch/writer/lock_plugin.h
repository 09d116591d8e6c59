// MariaDB's plugin metadata_lock_info, which a handover loads on this member alone. It must not stay: an operator's
// INSTALL PLUGIN would then fail here, and succeed on the others.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "watch/sql/session.h"
#include "watch/system/log.h"

namespace plan::watch {

using RunSql = std::function<SqlResult(const std::string& statements)>;

class LockPlugin {
 public:
  // The file `marker` exists while the plugin is the watcher's, and not the site's.
  LockPlugin(RunSql run, std::string marker) : run_(std::move(run)), marker_(std::move(marker)) {}

  // False if this server cannot have it. After any other failure, call it again.
  bool load();
  // Does nothing unless a watcher has loaded it.
  void unload();

 private:
  SqlResult run_locally(const std::string& statements);

  const RunSql run_;
  const std::string marker_;
  Topic failure_;
};

}  // namespace plan::watch
