#include "engine/namesakes.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/nodes.h"

namespace plan::engine {

namespace {

class QualifiedMember final : public Node {
 public:
  QualifiedMember(Span span, NodePtr receiver, std::string name)
      : Node(span), receiver_(std::move(receiver)), name_(std::move(name)) {}

  [[nodiscard]] values::Value evaluate(Frame& frame) const override {
    values::Value receiver = receiver_->evaluate(frame);
    const std::string_view name = receiver.is(values::Kind::process) ? name_ : without_module(name_);
    return MemberNode(span(), std::make_shared<Constant>(span(), std::move(receiver)), name).evaluate(frame);
  }

 private:
  NodePtr receiver_;
  std::string name_;
};

}  // namespace

std::string_view name_in(const PlanCode* plan, std::string_view name) {
  const std::string_view plain = without_module(name);
  if (plan == nullptr || plain.size() == name.size()) return plain;
  const auto is_parameter = [&](const VariableCode& one) { return one.parameter && one.name == name; };
  const auto is_queue = [&](const PlaceCode& one) {
    return one.direction != syntax::Direction::internal && one.name == name;
  };
  const bool shown = std::ranges::any_of(plan->variables, is_parameter) || std::ranges::any_of(plan->places, is_queue);
  return shown ? name : plain;
}

bool has_namesake(const check::Model& model, std::string_view module, std::string_view name) {
  for (const auto& shape : model.shapes()) {
    if (!shape->foreign) continue;
    bool inherited = false;
    for (const check::Shape::MemberOf& one : shape->members) {
      if (one.name != name || !one.is_interface()) continue;
      if (inherited && one.origin->module != module) return true;
      inherited = one.origin->module == module;
    }
  }
  return false;
}

NodePtr qualified_member(Span span, NodePtr receiver, std::string name) {
  return std::make_shared<QualifiedMember>(span, std::move(receiver), std::move(name));
}

}  // namespace plan::engine
