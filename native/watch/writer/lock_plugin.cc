#include "watch/writer/lock_plugin.h"

#include <algorithm>
#include <array>
#include <fstream>

#include <unistd.h>

namespace plan::watch {

SqlResult LockPlugin::run_locally(const std::string& statements) {
  SqlResult result = run_("SET SESSION wsrep_on = OFF, sql_log_bin = 0; " + statements);
  run_("SET SESSION sql_log_bin = 1; SET SESSION wsrep_on = ON");
  if (!result.ok())
    failure_.say(Level::warning, "cannot load or unload the plugin metadata_lock_info: " + result.message);
  return result;
}

bool LockPlugin::load() {
  // It does not initialise; no library; no privilege; forbidden by an option
  constexpr std::array<unsigned, 5> kPermanent{1123, 1126, 1142, 1227, 1290};
  const auto known =
      run_("SELECT PLUGIN_STATUS FROM information_schema.PLUGINS WHERE PLUGIN_NAME = 'METADATA_LOCK_INFO'");
  if (!known.ok()) return true;
  if (!known.rows.empty()) return known.rows.front().at(0) == "ACTIVE";
  std::ofstream(marker_).close();
  const auto loaded = run_locally("INSTALL PLUGIN metadata_lock_info SONAME 'metadata_lock_info';"
                                  " DELETE FROM mysql.plugin WHERE name = 'metadata_lock_info'");
  if (std::ranges::find(kPermanent, loaded.error) == kPermanent.end()) return true;
  ::unlink(marker_.c_str());
  return false;
}

void LockPlugin::unload() {
  if (::access(marker_.c_str(), F_OK) != 0) return;
  if (run_locally("UNINSTALL PLUGIN IF EXISTS metadata_lock_info").ok()) ::unlink(marker_.c_str());
}

}  // namespace plan::watch
