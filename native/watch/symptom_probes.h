// Connects a SymptomMeter to a real server.
#pragma once

#include <string>

#include "watch/meters/symptom_meter.h"
#include "watch/system/vital_signs.h"

namespace plan::watch {

// The result refers to `traffic` and `links`, which must be the same from poll to poll.
inline SymptomMeter::Probes symptom_probes(int pid, ClientTraffic& traffic, GaleraLinks& links) {
  const std::string process = "/proc/" + std::to_string(pid);
  return {.serves_clients = [&traffic, pid](int port) { return traffic.has_replied(pid, port); },
          .disk = [process] { return disk_waits_of(process); },
          .peers = [&links, pid](std::size_t expected) { return links.read(pid, expected); }};
}

}  // namespace plan::watch
