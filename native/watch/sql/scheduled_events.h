// Reads which scheduled events this member runs. Galera replicates an event, but not whether it is enabled.
#pragma once

#include <optional>

#include "watch/member/seen.h"
#include "watch/sql/session.h"

namespace plan::watch {

// The first ones by name, as many as fit into a report. Nothing if the table cannot be read now.
[[nodiscard]] std::optional<ScheduledEvents> read_scheduled_events(Session& root);

}  // namespace plan::watch
