#include "simulator/member_state.h"

#include <utility>

namespace plan::simulator {
namespace {

using values::HashBuilder;
using values::Value;
using Phase = MemberState::Phase;

Value text_or_undef(std::string_view text) { return text.empty() ? Value::undef() : Value::string(text); }

Value count_or_undef(std::size_t count) {
  return count == 0 ? Value::undef() : Value::integer(static_cast<std::int64_t>(count));
}

Value texts_or_undef(const std::vector<std::string>& texts) {
  std::vector<Value> all;
  all.reserve(texts.size());
  for (const std::string& text : texts) all.push_back(Value::string(text));
  return all.empty() ? Value::undef() : Value::array(std::move(all));
}

struct WsrepStatus {
  std::string_view cluster_status;
  std::string_view local_state;
};

WsrepStatus wsrep_status(Phase phase) {
  switch (phase) {
    case Phase::stopped:
    case Phase::starting: break;
    case Phase::standalone:
    case Phase::disconnected: return {"Disconnected", "Initialized"};
    case Phase::non_primary: return {"non-Primary", "Initialized"};
    case Phase::donor: return {"Primary", "Donor/Desynced"};
    case Phase::synced: return {"Primary", "Synced"};
  }
  return {};
}

void add_status(const MemberState& member, HashBuilder& data) {
  const WsrepStatus status = wsrep_status(member.phase);
  data.set("cluster_status", text_or_undef(status.cluster_status));
  data.set("local_state", text_or_undef(status.local_state));
  data.set("cluster_size", count_or_undef(status.cluster_status == "Primary" ? member.cluster_size : 0));
  data.set("state_uuid", text_or_undef(member.state_uuid));
}

void add_view_record(const MemberState& member, HashBuilder& data) {
  std::vector<Value> components;
  for (const RecordedComponent& one : member.components) {
    HashBuilder component;
    component.set("state_uuid", Value::string(member.state_uuid));
    component.set("from", Value::integer(one.from)).set("since", Value::integer(one.since));
    component.set("to", Value::integer(one.to)).set("members", texts_or_undef(one.members));
    components.push_back(component.build());
  }
  if (!components.empty()) data.set("components", Value::array(std::move(components)));
  if (member.left_at >= 0) data.set("departures", Value::array({Value::integer(member.left_at)}));
  if (!member.has_early_copy) data.set("view_record", Value::string(member.last_view > 0 ? "galera" : "stop"));
  data.set("safe_to_bootstrap", Value::boolean(member.companions.size() == 1));
}

}  // namespace

// Mirrors lib/puppet_x/galera/member/observation.rb.
Value observation(const MemberState& member, std::string_view run) {
  const bool stopped = member.phase == Phase::stopped;
  const bool answers = !stopped && member.phase != Phase::starting;
  const bool cut_off = stopped || member.phase == Phase::non_primary || member.phase == Phase::disconnected;
  HashBuilder data;
  add_status(member, data);
  data.set("running", Value::boolean(!stopped));
  data.set("unit_state", Value::string(answers ? "active" : stopped ? "inactive" : "activating"));
  data.set("invocation", stopped ? Value::undef() : text_or_undef(member.invocation));
  data.set("sql", Value::string(answers ? "ok" : "none"));
  data.set("replication", text_or_undef(answers && member.phase != Phase::standalone ? "tls" : ""));
  data.set("started_by", answers ? text_or_undef(member.started_by) : Value::undef());
  data.set("seqno", Value::integer(stopped || answers ? member.seqno : -1));
  data.set("own_seqno", Value::integer(stopped ? member.seqno : member.seqno_at_start));
  data.set("safe_to_bootstrap", Value::boolean(false));
  data.set("user_data", Value::boolean(member.user_data));
  data.set("snapshot", text_or_undef(member.snapshot ? "sha256-of-the-snapshot" : ""));
  data.set("transfer_interrupted", Value::boolean(stopped && member.transfer_interrupted));
  data.set("needs_transfer", Value::boolean(stopped && member.needs_transfer));
  data.set("restored", Value::boolean(stopped && member.restored));
  data.set("forced", Value::boolean(cut_off && member.forced));
  data.set("drained", Value::boolean(member.drained));
  data.set("held", Value::boolean(member.held));
  data.set("boot_id", Value::string(member.boot_id));
  data.set("run", Value::string(run));
  data.set("last_view", count_or_undef(member.last_view));
  data.set("companions", texts_or_undef(member.companions));
  data.set("incarnation", Value::string(member.incarnation));
  data.set("data_incarnation", text_or_undef(member.data_incarnation));
  data.set("installed", Value::boolean(member.installed));
  if (member.has_view_record && !member.companions.empty()) add_view_record(member, data);
  return data.build();
}

Value start_result(const MemberState& member, std::string_view grant, bool started, std::string_view reason) {
  HashBuilder data;
  add_status(member, data);
  if (!grant.empty()) data.set("grant", Value::string(grant));
  data.set("started", Value::boolean(started));
  data.set("synced", Value::boolean(member.phase == Phase::synced));
  data.set("failed", Value::boolean(member.phase == Phase::stopped));
  data.set("reason", text_or_undef(reason));
  return data.build();
}

// Mirrors lib/puppet_x/galera/drain/stop_obstacle.rb.
std::string stop_obstacle(const MemberState& member, std::size_t members) {
  if (member.phase == Phase::donor || member.receives_transfer) return "a state transfer is under way";
  if (member.phase != Phase::synced || member.cluster_size >= members) return {};
  return "its component has " + std::to_string(member.cluster_size) + " of the " + std::to_string(members) +
         " members that it needs";
}

Value drain_result(const MemberState& member, bool drained, std::string_view obstacle) {
  return HashBuilder()
      .set("drained", Value::boolean(drained))
      .set("started", Value::boolean(member.drained))
      .set("reason", text_or_undef(obstacle))
      .build();
}

Value stop_result(std::string_view obstacle) { return HashBuilder().set("reason", text_or_undef(obstacle)).build(); }

}  // namespace plan::simulator
