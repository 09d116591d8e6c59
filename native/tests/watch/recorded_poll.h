// One line of a recording: what a SymptomMeter and a LockMeter get in one poll, as JSON. Only the fields that have
// changed since the line before are written.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include <boost/json/object.hpp>

#include "watch/meters/lock_meter.h"
#include "watch/meters/symptom_meter.h"

namespace plan::watch {

struct RecordedPoll {
  std::chrono::milliseconds time{};
  bool in_trouble = false;
  Answer answer;
  bool connected = true;
  bool ran = true;  // the server has used the processor
  bool replied = false;
  DiskWaits waits;
  std::vector<GaleraLink> links;
  std::optional<LockSurvey> survey;
};

[[nodiscard]] boost::json::object fields_of(const RecordedPoll& poll);
[[nodiscard]] std::vector<RecordedPoll> read_recording(const std::string& path);

}  // namespace plan::watch
