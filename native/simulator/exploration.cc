#include "simulator/exploration.h"

#include <memory>

#include "simulator/calm.h"
#include "simulator/differences.h"
#include "simulator/small_position.h"

namespace plan::simulator {

Exploration explore_all(const Plans& plans, const Bounds& bounds, const std::function<bool(const explore::Outcome&)>& go_on, const Manner& manner) {
  SmallWorld world(plans, bounds);
  if (auto fault = Calm::form(world)) {
    const Course none{bounds, {}};
    std::string text = write_course(world, none, *fault, true);
    return {1, 0, false, {{std::move(*fault), none, std::move(text)}}, {}};
  }
  Calm calm(world);
  Differences differences(world);
  StateStore store;
  const SmallPosition::Shared shared{world, calm, store, manner.compares ? &differences : nullptr, manner.in_every_order};
  explore::Outcome outcome = explore::search(std::make_unique<SmallPosition>(shared, world.start(), std::vector<explore::Fault>()), go_on);
  Exploration all{outcome.states, outcome.steps, outcome.finished, {}, differences.text()};
  for (explore::Finding& finding : outcome.findings) {
    Course course = course_of(world, bounds, finding.course, manner.in_every_order);
    std::string text = write_course(world, course, finding.fault, true);
    all.findings.push_back({std::move(finding.fault), std::move(course), std::move(text)});
  }
  return all;
}

}  // namespace plan::simulator
