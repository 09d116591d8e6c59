#include "simulator/providers.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "base/assert.h"
#include "values/json.h"

namespace plan::simulator {
namespace {

using values::Value;

std::string text_of(const Value& parameters, std::string_view name) {
  const Value* value = parameters.is(values::Kind::hash) ? parameters.as_hash().find(name) : nullptr;
  return value == nullptr ? std::string() : values::to_string(*value);
}

// The members that a configuration or a list of peers names. Certnames resolve in this world.
Members members_in(const std::string& text) {
  Members found = 0;
  for (std::size_t i = 0; i < kMostMembers; ++i) {
    const bool own = text.find("wsrep_node_address       = " + Servers::address(i)) != std::string::npos;
    const std::size_t first = text.find(Servers::address(i));
    const bool once = first == std::string::npos || text.find(Servers::address(i), first + 1) == std::string::npos;
    if (first != std::string::npos && !(own && once)) found |= Servers::only(i);
    if (text.find(Servers::certname(i) + "?") != std::string::npos) found |= Servers::only(i);
  }
  return found;
}

}  // namespace

std::uint32_t Providers::apply(Servers& servers, const std::vector<Value>& resources, std::uint32_t number, const Occasion& occasion) {
  Key key;
  servers.write(key);
  key.put(number, occasion.member, occasion.run, occasion.node, occasion.dies);
  const auto [known, is_new] = cases_.insert(key.text());
  if (is_new) outcomes_.push_back(compute(servers, resources, occasion));
  servers = outcomes_[known].servers;
  return outcomes_[known].results;
}

Value Providers::observe(Servers& servers, std::size_t i, Name run) const {
  const Value seen = servers.observe(i, run);
  const Server& one = servers.of(i);
  if (one.emergency == 0 && one.verdict == Server::Verdict::none && one.rebuilt == 0 && one.job.id == 0 && one.origin == 0) return seen;
  values::HashBuilder data;
  for (const values::HashEntry& entry : seen.as_hash().entries) data.set(entry.key, entry.value);
  if (one.emergency != 0) data.set("emergency", emergencies_.at(one.emergency - 1U));
  if (one.verdict != Server::Verdict::none) data.set("verdict", Value::string(one.verdict == Server::Verdict::tied ? "tied" : "outvoted"));
  if (one.rebuilt != 0) data.set("rebuilt", Value::string(rebuilds_.at(one.rebuilt)));
  if (one.has_swapped_data()) data.set("snapshot", Value::string("sha256-of-restore-" + std::to_string(one.origin)));
  if (one.job.id != 0) {
    constexpr std::array kStates{"", "running", "interrupted", "done", "failed", "cancelled", "swapped"};
    const Value state = Value::string(kStates.at(static_cast<std::size_t>(one.job.state)));
    data.set("restore", values::HashBuilder().set("id", Value::string(std::to_string(one.job.id))).set("state", state).build());
  }
  return data.build();
}

Gate Providers::gate_of(const std::string& keep, const std::string& rebuild) {
  const auto number = std::find(rebuilds_.begin(), rebuilds_.end(), rebuild) - rebuilds_.begin();
  PLAN_ASSERT(number < UINT8_MAX);
  if (number == std::ssize(rebuilds_)) rebuilds_.push_back(rebuild);
  return {keep == "never" ? Gate::Keep::never : keep == "if_possible" ? Gate::Keep::if_possible : Gate::Keep::always, static_cast<std::uint8_t>(number)};
}

void Providers::write_emergency(Server& server, const Value& record) {
  values::HashBuilder given;
  for (const char* name : {"line", "void_lines", "start", "order"}) {
    const Value* field = record.as_hash().find(name);
    if (field != nullptr && !field->is_undef()) given.set(name, *field);
  }
  const Value kept = given.build();
  const auto [number, is_new] = emergency_numbers_.insert(values::to_string(kept));
  if (is_new) emergencies_.push_back(kept);
  PLAN_ASSERT(number < UINT16_MAX);
  server.emergency = static_cast<std::uint16_t>(number + 1);
}

// Mirrors lib/puppet_x/galera/emergency/record.rb.
void Providers::forget_settled(Server& server, const std::string& ids) {
  if (ids.empty() || server.emergency == 0) return;
  values::HashBuilder rest;
  for (const values::HashEntry& entry : emergencies_.at(server.emergency - 1U).as_hash().entries) {
    const std::string id = entry.key.as_string() == "order" ? values::to_string(entry.value) : text_of(entry.value, "id");
    if (id.empty() || ids.find(id) == std::string::npos) rest.set(entry.key, entry.value);
  }
  write_emergency(server, rest.build());
}

Providers::Outcome Providers::compute(Servers servers, const std::vector<Value>& resources, const Occasion& occasion) {
  std::vector<engine::ResourceResult> results;
  std::string text;
  for (const Value& wanted : resources) {
    const values::ResourceObject& resource = wanted.as_resource();
    Servers::Result result = apply_one(servers, resource, occasion);
    engine::ResourceResult& found = results.emplace_back();
    found.reference = resource.reference();
    text += found.reference + boost::json::serialize(values::to_json(result.data)) + (result.changed ? "+" : "-") + result.failure;
    found.changed = result.changed;
    found.failed = !result.failure.empty();
    if (found.failed) found.messages = {std::move(result.failure)};
    found.data = std::move(result.data);
  }
  return {servers, results_.try_emplace(number_of(text), std::move(results)).first->first};
}

Servers::Result Providers::apply_one(Servers& servers, const values::ResourceObject& resource, const Occasion& occasion) {
  const auto text = [&resource](std::string_view name) { return text_of(resource.parameters, name); };
  const auto& [i, run, node, dies] = occasion;
  if (resource.type == "File") {
    const std::string content = text("content");
    return {{}, servers.configure(i, number_of(content), members_in(content))};
  }
  if (resource.type == "Galera_certificate") return {};
  if (resource.type == "Galera_observe") {
    const bool held = text("hold") == "true" && servers.hold(i);
    forget_settled(servers.of(i), text("settled"));
    return {observe(servers, i, run), held};
  }
  if (resource.type == "Galera_bootstrap") {
    const std::string grant = text("grant");
    return servers.bootstrap(i, {number_of(grant), grant, text("boot_id"), run, text("nonce") == run.text(Thing::run),
                                 text("new_history") == "true", members_in(text("peers"))}, node, dies);
  }
  if (resource.type == "Galera_member") {
    return servers.join(i, text("restart") == "true", text("full_transfer") == "true", node, gate_of(text("keep"), text("rebuild")));
  }
  const auto id = [&text] { return static_cast<std::uint8_t>(std::stoul(text("id"))); };
  if (resource.type == "Galera_job") return text("ensure") == "cancelled" ? servers.cancel_job(i, id()) : servers.start_job(i, id());
  if (resource.type == "Galera_swap") return servers.swap_data(i, id());
  const auto members = [&text] { return static_cast<std::size_t>(std::stoul(text("members"))); };
  const bool outdated = !text("run").empty() && text("run") != run.text(Thing::run);
  if (resource.type == "Galera_drain") {
    if (text("ensure") == "serving") return servers.take_clients(i);
    return outdated ? Servers::Result{drain_result(servers.state(i), false, "")} : servers.drain(i, members());
  }
  if (resource.type == "Galera_stop") return outdated ? Servers::Result{stop_result("")} : servers.stop_and_hold(i, members());
  if (resource.type == "Galera_reboot") return outdated ? Servers::Result{stop_result("")} : servers.reboot(i, members());
  throw Bug("the small world knows no resource type " + resource.type);
}

}  // namespace plan::simulator
