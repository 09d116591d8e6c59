// The time zones of this machine. A process reads each zone once, so it sees new tzdata only after a restart.
// An object belongs to one thread at a time.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "values/zone.h"

namespace plan::zones {

class MachineZones final : public values::Zones {
 public:
  explicit MachineZones(std::string directory = "/usr/share/zoneinfo") : directory_(std::move(directory)) {}
  [[nodiscard]] const values::Zone* find(std::string_view name) const override;

 private:
  [[nodiscard]] values::Zone load(std::string_view name) const;

  std::string directory_;
  mutable std::map<std::string, values::Zone, std::less<>> known_;  // with empty functions for unknown names
};

}  // namespace plan::zones
