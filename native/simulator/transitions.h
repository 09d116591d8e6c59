// Sorts members' reports into kinds, so that those of real servers can be compared with those of the model.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <set>
#include <string>

#include "base/result.h"
#include "values/value.h"

namespace plan::simulator {

// Of a `Galera::Report`, or of the data of `galera_observe`.
struct ReportSummary {
  explicit ReportSummary(const values::Value& report);

  std::string kind;  // what the plans decide by, without ids and numbers: "stopped uuid seqno own_seqno held"
  std::string incarnation;
  std::string boot_id;
  std::string state_uuid;
  std::int64_t seqno;

  friend bool operator==(const ReportSummary&, const ReportSummary&) = default;
};

// "KIND -> KIND", and in brackets what else has changed between two reports of one member: "(reboot, lower seqno)".
[[nodiscard]] std::string transition(const ReportSummary& before, const ReportSummary& after);

// All transitions of members with data in a `reports.jsonl` of `lab/outages`.
[[nodiscard]] Result<std::set<std::string>> recorded_transitions(std::istream& lines);

}  // namespace plan::simulator
