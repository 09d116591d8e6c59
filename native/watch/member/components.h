// The Primary components that the database server has been in, and the file that keeps the last of them. Two members
// whose records claim one seqno for different components have different data, even with one state UUID.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/array.hpp>

#include "base/result.h"

namespace plan::watch {

// Its name in the directory of the cards. An agent run reads it, and deletes it before a full state transfer.
inline constexpr std::string_view kComponentsFile = "components.json";

struct Component {
  std::string state_uuid;
  std::int64_t view = 0;                  // wsrep_cluster_conf_id
  std::int64_t from = 0;                  // the seqno of the view change itself
  std::vector<std::string> members = {};  // wsrep_node_name, sorted

  bool operator==(const Component&) const = default;
};

// A later view that Galera has saved while the server still applied earlier writes (saved_view.h)
struct UnappliedView {
  std::string id;
  std::set<std::string> peers = {};  // the addresses of its other servers

  bool operator==(const UnappliedView&) const = default;
};

inline constexpr std::int64_t kUnknownDeparture = -1;

struct ComponentRecord {
  Component component;
  std::int64_t to = 0;     // the highest seqno that is known to belong to it
  std::int64_t since = 0;  // `from` of the component since which this server process has been Primary without a break
  std::string invocation;  // identifies that process
  std::string datadir = {};
  std::optional<std::int64_t> left_at = {};  // the server's position when it ended or lost its quorum (departures.h)
  std::optional<UnappliedView> unapplied_view = {};

  bool operator==(const ComponentRecord&) const = default;
};

using ComponentRecords = std::vector<ComponentRecord>;  // oldest first

// The server is in `component` now.
struct ComponentChange {
  Component component;
  std::string invocation;
  bool left_primary = false;  // it was seen outside a Primary component since the one before
  bool unobserved = false;    // for some time since then, its state was unknown
  std::optional<Component> previous = {};
  std::int64_t previous_seqno = 0;  // the last one that was sampled while `previous` was current
  std::string datadir = {};
};

// Returns `records` unchanged if this server process is already recorded in the component.
[[nodiscard]] ComponentRecords with_change(ComponentRecords records, const ComponentChange& change);

// For the orchestrator, which drops a record with a field that it does not know. The file has more.
[[nodiscard]] boost::json::array to_json(const ComponentRecords& records);
// A missing or damaged file has no records.
[[nodiscard]] ComponentRecords read_components(const std::string& path);
// Replaces the file atomically, and returns when it is on disk.
Status write_components(const std::string& path, const ComponentRecords& records);

}  // namespace plan::watch
