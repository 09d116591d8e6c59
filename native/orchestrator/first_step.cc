#include "orchestrator/first_step.h"

#include <algorithm>
#include <vector>

namespace plan::orchestrator {
namespace {

struct StepCandidate {
  boost::json::value code, cause, member, next;
  int urgency = 0;
};

// A planned stop and a plain notice ask for nothing.
std::vector<StepCandidate> step_candidates(const boost::json::object& overview) {
  std::vector<StepCandidate> all;
  for (const std::string_view list : {"problems", "waits", "notices"}) {
    for (const auto& given : overview.at(list).as_array()) {
      boost::json::object entry = given.as_object();
      const bool is_chosen = list == "notices" || entry["health"] == "maintenance" || entry["health"] == "stopped";
      const int urgency = entry["severity"] == "critical" ? 2 : static_cast<int>(entry["severity"] == "warning");
      if (urgency > 0 || !is_chosen)
        all.push_back({entry["code"], entry["cause"], entry["member"], entry["next"], urgency});
    }
  }
  return all;
}

}  // namespace

boost::json::value first_step(const boost::json::object& overview) {
  const auto all = step_candidates(overview);
  const StepCandidate* first = nullptr;
  int worst = -1;
  for (const auto& one : all) {
    if (!one.cause.is_null() || !one.next.is_string()) continue;
    int urgency = one.urgency;
    for (const auto& other : all) {
      if (other.cause == one.code) urgency = std::max(urgency, other.urgency);
    }
    if (urgency > worst) first = &one;
    worst = std::max(worst, urgency);
  }
  if (first == nullptr) return nullptr;
  boost::json::array members;
  for (const auto& one : all) {
    const bool is_same = one.code == first->code && one.next == first->next && one.member.is_string();
    if (is_same && std::ranges::find(members, one.member) == members.end()) members.push_back(one.member);
  }
  std::ranges::sort(members, [](const auto& one, const auto& other) { return one.as_string() < other.as_string(); });
  return boost::json::object{{"code", first->code}, {"members", std::move(members)}, {"text", first->next}};
}

}  // namespace plan::orchestrator
