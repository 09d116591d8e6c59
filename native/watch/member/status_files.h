// Reads the status files of work that runs outside agent runs, such as backups (lib/puppet_x/galera/background/).
//
// One thread owns it. A file that the orchestrator would refuse is left out with a warning, so that it cannot take the
// rest of the report with it.
#pragma once

#include <cstddef>
#include <string>

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "watch/system/log.h"

namespace plan::watch {

class StatusFiles {
 public:
  static constexpr std::size_t kMaxFiles = 32;
  static constexpr std::size_t kMaxFileBytes = 16 * 1024;
  static constexpr std::size_t kMaxTotalBytes = 64 * 1024;

  explicit StatusFiles(std::string directory);

  // The object in each NAME.json, by NAME. One with `process: {pid, boot_id}` also gets `process.alive`.
  [[nodiscard]] boost::json::object read();

 private:
  std::string directory_;
  Topic skipped_;
};

}  // namespace plan::watch
