// A member's database server and disk, and what the module's resource types report about them. `Servers` and
// `FakeGalera` decide what happens to a member; only this file says how that appears to a plan.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "values/value.h"

namespace plan::simulator {

// A Galera::Component
struct RecordedComponent {
  std::int64_t from = 0;
  std::int64_t to = 0;
  std::int64_t since = 0;
  std::vector<std::string> members;

  friend bool operator==(const RecordedComponent&, const RecordedComponent&) = default;
};

// Texts are empty where nothing is known.
struct MemberState {
  enum class Phase : std::uint8_t {
    stopped,
    starting,      // it does not answer SQL: it looks for the others, or receives a state transfer
    standalone,    // it runs without Galera
    disconnected,  // it has lost the others for good
    non_primary,
    donor,
    synced,
  };
  Phase phase = Phase::stopped;

  bool installed = false;
  bool held = false;
  bool user_data = false;
  bool snapshot = false;
  bool transfer_interrupted = false;
  bool needs_transfer = false;
  bool receives_transfer = false;
  bool forced = false;
  bool restored = false;
  bool drained = false;

  std::string state_uuid;
  std::int64_t seqno = -1;
  std::int64_t seqno_at_start = -1;
  std::size_t cluster_size = 0;
  std::size_t last_view = 0;
  std::vector<std::string> companions;

  std::string boot_id;
  std::string incarnation;
  std::string data_incarnation;
  std::string started_by;
  std::string invocation;
  bool has_view_record = false;
  bool has_early_copy = false;  // of its view, which proves nothing
  std::vector<RecordedComponent> components = {};
  std::int64_t left_at = -1;

  friend bool operator==(const MemberState&, const MemberState&) = default;
};

// Whether these members of the last Primary component stay Primary.
[[nodiscard]] constexpr bool has_quorum(std::size_t present, std::size_t last_view) { return present * 2 > last_view; }

// The data of `galera_observe` in this agent run.
[[nodiscard]] values::Value observation(const MemberState& member, std::string_view run);

// The data of `galera_member`, or with a grant that of `galera_bootstrap`.
[[nodiscard]] values::Value start_result(const MemberState& member, std::string_view grant, bool started,
                                         std::string_view reason);

// Why a planned stop has to wait, or empty. `members`: how many the Primary component must have.
[[nodiscard]] std::string stop_obstacle(const MemberState& member, std::size_t members);

// The data of `galera_drain`. `drained`: this resource has drained the member.
[[nodiscard]] values::Value drain_result(const MemberState& member, bool drained, std::string_view obstacle);

// The data of `galera_stop` and `galera_reboot`.
[[nodiscard]] values::Value stop_result(std::string_view obstacle);

}  // namespace plan::simulator
