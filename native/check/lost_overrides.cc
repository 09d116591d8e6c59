#include "check/lost_overrides.h"

#include <algorithm>

#include "check/checker.h"
#include "check/hooks.h"

namespace plan::check {

namespace {

using diagnostics::Code;
using syntax::MemberKind;

// One plan whose guarded ancestor is in another module.
struct Heir {
  using MemberOf = Shape::MemberOf;

  const Model& model;
  const Notes& notes;
  diagnostics::Diagnostics& diagnostics;
  const Shape& shape;

  void check(const MemberOf& own) const {
    if (own.is_for_old_heirs()) return;
    const MemberOf* hidden = nullptr;
    for (const MemberOf& other : shape.members) {
      if (&other == &own || other.member->kind != own.member->kind || other.name != own.name) continue;
      if (shape.sees(other)) return;  // a final one: the parent consults `own`, or the model has reported it
      if (other.origin->module != shape.module) hidden = &other;
    }
    if (own.member->kind == MemberKind::function) check_function(own, hidden);
    if (own.member->kind == MemberKind::action && hidden != nullptr) check_action(own, *hidden);
  }

  void check_function(const MemberOf& own, const MemberOf* hidden) const {
    if (std::ranges::find(kHooks, own.name) != kHooks.end()) return;
    if (is_called(own)) {
      if (hidden == nullptr || !takes_the_calls_of(*own.member->function, *hidden->member->function)) return;
      report(Code::overrides_nothing, own, *hidden, "", "if it is only a helper, rename it");
    } else if (hidden != nullptr) {
      report(Code::lost_override, own, *hidden, ", and nothing calls this one", "delete it");
    } else {
      diagnostics.report(Code::unused_function, name_of(own).span,
                         "nothing calls " + as_listed(own) + ", and it overrides nothing: no ancestor has that name",
                         "delete it, or correct its name. " + way_out());
    }
  }

  void check_action(const MemberOf& own, const MemberOf& hidden) const {
    const std::set<std::string_view> theirs = queues_of(*hidden.member->action);
    for (const std::string_view name : queues_of(*own.member->action)) {
      const QueueSymbol* queue = model.symbols(shape).queue(name);
      // Built-in queues, such as `events`, serve many unrelated actions.
      if (!theirs.contains(name) || queue == nullptr || queue->decl == nullptr) continue;
      const QueueSymbol* inherited = model.symbols(*hidden.owner).queue(name);
      if (inherited == nullptr || inherited->key != queue->key) continue;
      report(Code::lost_override, own, hidden, ", and both would take from " + quoted(name), "delete or rename it");
      return;
    }
    if (serves_other_queues(*hidden.member->action, own)) return;
    report(Code::overrides_nothing, own, hidden, ", and still fires", "if it is an additional action, rename it");
  }

  // By the plan or one of its heirs. A listed function is meant for heirs that may not be among the checked files.
  [[nodiscard]] bool is_called(const MemberOf& own) const {
    if (shape.guarded && own.reach != Reach::plan) return true;
    if (model.is_unread(own.name, {shape.decl->span.source, 0, UINT32_MAX})) return true;
    return std::ranges::any_of(model.shapes(), [&](const auto& user) {
      return user->is_a(shape) && notes.calls.contains({user.get(), own.key});
    });
  }

  void report(Code code, const MemberOf& own, const MemberOf& hidden, const std::string& effect,
              const std::string& remedy) const {
    diagnostics.report(code, name_of(own).span,
                       as_listed(own) + " overrides nothing: that of plan " + quoted(hidden.origin->lineage->name) +
                           " is private" + effect,
                       remedy + ". " + way_out());
  }

  [[nodiscard]] std::string way_out() const {
    const Shape* parent = shape.parent;
    while (parent->module == shape.module) parent = parent->parent;
    return "To change what the parent does, override a name that `planctl names --plan " + parent->lineage->name +
           "` lists";
  }
};

}  // namespace

void check_lost_overrides(const Model& model, const Notes& notes, diagnostics::Diagnostics& diagnostics) {
  for (const auto& shape : model.shapes()) {
    if (!shape->foreign) continue;
    const Heir heir{model, notes, diagnostics, *shape};
    for (const Shape::MemberOf& member : shape->members) {
      if (member.origin == shape.get()) heir.check(member);
    }
  }
}

}  // namespace plan::check
