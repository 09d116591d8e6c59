#include "simulator/essence.h"

#include <string_view>
#include <utility>

namespace plan::simulator {
namespace {

namespace json = boost::json;

constexpr std::array<std::string_view, 2> kCounts{"without_primary", "apart"};

// Null for the cluster, and before a member's first check.
json::value* count(json::value& snapshot, std::string_view name) {
  json::value* here = snapshot.at("processes").at(0).at("variables").as_object().if_contains("here");
  return here ? here->at("value").as_object().if_contains(name) : nullptr;
}

// An action that is left out is read back as one that has never fired.
void forget_firings(json::object& actions, std::int64_t now) {
  json::object kept(actions.size());
  for (auto& action : actions) {
    json::object& one = action.value().as_object();
    one["last"] = 0;
    one.erase("held_up");
    json::value* conditions = one.if_contains("conditions");
    if (!conditions && !one.at("fired").as_bool()) continue;
    if (conditions) {
      for (auto& condition : conditions->as_object()) condition.value().at("since") = now;
    }
    kept.emplace(action.key(), std::move(action.value()));
  }
  actions = std::move(kept);
}

void forget_times(json::object& process, std::int64_t now) {
  for (const char* part : {"variables", "regions"}) {
    for (auto& one : process.at(part).as_object()) one.value().at("since") = now;
  }
  for (auto& queue : process.at("queues").as_object()) {
    for (json::value& token : queue.value().as_array()) token.at("arrived") = now;
  }
}

}  // namespace

std::int64_t in_circle(std::int64_t count) { return count < kLeastCount + kCountCircle ? count : count - kCountCircle; }

Counts take_counts(json::value& snapshot) {
  Counts counts{};
  for (std::size_t i = 0; i < kCounts.size(); ++i) {
    if (json::value* one = count(snapshot, kCounts.at(i))) counts.at(i) = std::exchange(one->as_int64(), 0);
  }
  return counts;
}

void forget_the_past(json::value& snapshot, engine::Instant now) {
  snapshot.at("firings") = 0;
  json::array files;                                 // of what was wanted, only they are put in place again
  for (json::value& wanted : snapshot.at("desired").as_array()) {
    if (wanted.at("type") == "File") files.push_back(std::move(wanted));
  }
  snapshot.at("desired") = std::move(files);
  for (json::value& process : snapshot.at("processes").as_array()) {
    if (process.is_null()) continue;
    process.at("dead_letters").emplace_array();
    forget_times(process.as_object(), now.time_since_epoch().count());
    forget_firings(process.at("actions").as_object(), now.time_since_epoch().count());
  }
  for (const std::string_view name : kCounts) {
    if (json::value* one = count(snapshot, name)) *one = in_circle(one->as_int64());
  }
}

}  // namespace plan::simulator
