#include "explore/remains.h"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/code.h"

namespace plan::explore {

namespace {

std::string text_of(const boost::json::value& value) {
  const Result<values::Value> read = values::from_json(value);
  return read ? values::inspect(read.value()) : std::string("?");
}

// Queues out of which an action of any plan takes tokens through a reference.
std::set<std::string, std::less<>> taken_from_outside(const engine::Program& program) {
  std::set<std::string, std::less<>> names;
  for (const auto& plan : program.compile_all()) {
    for (const engine::ActionCode& action : plan->actions) {
      for (const engine::ArcCode& arc : action.arcs) {
        if (arc.source == syntax::SourceKind::reference && arc.kind == syntax::ArcKind::receive) names.insert(arc.name);
      }
    }
  }
  return names;
}

bool takes_from(const engine::PlanCode& plan, std::uint32_t place) {
  for (const engine::ActionCode& action : plan.actions) {
    for (const engine::ArcCode& arc : action.arcs) {
      if (arc.source == syntax::SourceKind::queue && arc.place == place && arc.kind == syntax::ArcKind::receive) return true;
    }
  }
  return false;
}

// May a token still come from outside? Then an action that lacks it is only idle.
bool awaits_outside(const engine::ActionCode& action, const engine::PlanCode& plan, const boost::json::object& queues) {
  return std::any_of(action.arcs.begin(), action.arcs.end(), [&](const engine::ArcCode& arc) {
    if (arc.source != syntax::SourceKind::queue || arc.kind != syntax::ArcKind::receive) return false;
    if (arc.place < engine::kBuiltinPlaces) return true;
    const boost::json::value* tokens = queues.if_contains(plan.places[arc.place].name);
    return plan.places[arc.place].direction == syntax::Direction::input && (!tokens || tokens->as_array().empty());
  });
}

// The action that would lead a process out of the state in which it rests, though that is not the one in which it began.
const engine::ActionCode* way_out(const engine::PlanCode& plan, const boost::json::object& about, bool is_root) {
  const engine::RegionCode& region = plan.regions[engine::kOwnRegion];
  if (region.states.empty()) return nullptr;
  const std::uint32_t state = region.find(about.at("states").as_array().front().as_string());
  const auto leads_out = [&](const engine::ActionCode& action) {
    const bool from_here = std::any_of(action.arcs.begin(), action.arcs.end(), [&](const engine::ArcCode& arc) {
      return arc.source == syntax::SourceKind::state && arc.region == engine::kOwnRegion &&
             std::find(arc.states.begin(), arc.states.end(), state) != arc.states.end();
    });
    return from_here && action.consequences.moves && !(is_root && awaits_outside(action, plan, about.at("queues").as_object()));
  };
  const auto found = state == 0 ? plan.actions.end() : std::find_if(plan.actions.begin(), plan.actions.end(), leads_out);
  return found == plan.actions.end() ? nullptr : &*found;
}

}  // namespace

std::string remains_of(const engine::Engine& engine, const engine::Program& program) {
  const std::set<std::string, std::less<>> outside = taken_from_outside(program);
  const boost::json::value all = engine.describe();
  std::string text;
  bool is_root = true;
  for (const auto& [name, about] : all.at("processes").as_object()) {
    const bool first = std::exchange(is_root, false);
    if (!about.at("ended").is_null()) continue;
    const engine::PlanCode& plan = *program.find(about.at("plan").as_string());
    for (const auto& [queue, tokens] : about.at("queues").as_object()) {
      const std::uint32_t place = plan.place(queue);
      if (tokens.as_array().empty() || plan.places[place].latched || place == engine::kResourcesToSync) continue;
      const bool output = plan.places[place].direction == syntax::Direction::output;
      if (takes_from(plan, place) || (output && outside.contains(queue))) {
        text += std::string(name) + " has " + std::string(queue) + " " + text_of(tokens) + "\n";
      }
    }
    for (const boost::json::value& waiting : about.at("waiting").as_array()) {
      text += std::string(name) + " waits in " + std::string(waiting.at("action").as_string()) + " for " + text_of(waiting.at("reason")) + "\n";
    }
    if (const engine::ActionCode* action = way_out(plan, about.as_object(), first)) {
      text += std::string(name) + " stays in state '" + std::string(about.at("states").as_array().front().as_string()) + "': " + action->name +
              " would leave it\n";
    }
  }
  return text;
}

}  // namespace plan::explore
