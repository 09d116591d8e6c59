#include "watch/sql/scheduled_events.h"

namespace plan::watch {
namespace {

constexpr std::size_t kMaxBytes = 16 * 1024;
constexpr std::size_t kBytesBesideName = 16;
// A finished event may stay behind on the members that did not run it.
constexpr const char* kEvents = "SELECT CONCAT('`', REPLACE(db, '`', '``'), '`.`', REPLACE(name, '`', '``'), '`'),"
                                " CASE WHEN status = 'DISABLED' THEN 'disabled' WHEN status <> 'ENABLED' THEN 'replica'"
                                " WHEN @@event_scheduler = 'ON' THEN 'runs' ELSE 'enabled' END"
                                " FROM mysql.event WHERE COALESCE(execute_at, ends, UTC_TIMESTAMP()) >= "
                                "UTC_TIMESTAMP() ORDER BY db, name LIMIT 500";

}  // namespace

std::optional<ScheduledEvents> read_scheduled_events(Session& root) {
  const auto found = root.run(kEvents);
  if (!found.ok()) return std::nullopt;
  ScheduledEvents events;
  std::size_t bytes = 0;
  for (const auto& row : found.rows) {
    bytes += row.at(0).size() + kBytesBesideName;
    if (bytes > kMaxBytes) break;
    events.emplace(printable(row.at(0)), row.at(1));
  }
  return events;
}

}  // namespace plan::watch
