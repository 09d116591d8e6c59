// Which inherited members a plan sees, and which of them its own members override.
//
// A plan with a list (`shares`, `offers`) is guarded, and so are its heirs in the same module. What a guarded plan does
// not list cannot be seen or replaced, so it can gain members without any effect on its heirs.
#include <algorithm>

#include "check/builtins.h"
#include "check/checker.h"
#include "check/consulted.h"
#include "syntax/children.h"
#include "syntax/printer.h"

namespace plan::check {

using diagnostics::Code;
using syntax::ListKind;
using syntax::MemberKind;
using syntax::Visibility;
using MemberOf = Shape::MemberOf;

namespace {

bool names(const syntax::ListedName& listed, MemberKind kind, std::string_view name) {
  return listed.name.text == name && listed.kind == (kind == MemberKind::action ? MemberKind::queue : kind);
}

// What an ancestor recommends in place of a name that it has removed; empty.
std::string_view advice_for(const Shape& shape, MemberKind kind, std::string_view name) {
  for (const Shape* at = shape.parent; at != nullptr; at = at->parent) {
    for (const syntax::NameList& list : at->decl->lists) {
      const auto is_it = [&](const syntax::ListedName& listed) { return names(listed, kind, name); };
      if (list.kind == ListKind::removed && std::ranges::any_of(list.names, is_it)) return list.advice;
    }
  }
  return {};
}

bool is_stored(MemberKind kind) {
  return kind == MemberKind::variable || kind == MemberKind::queue || kind == MemberKind::action;
}

bool is_built_in(const MemberOf& member) {
  if (member.member->kind == MemberKind::variable) {
    return std::ranges::find(kBuiltinVariables, member.name) != kBuiltinVariables.end();
  }
  return member.member->kind == MemberKind::queue &&
         std::ranges::any_of(builtin_queues(), [&](const BuiltinQueue& one) { return one.name == member.name; });
}

// Former variables exist for the initial values of others, and other processes use the interface anyway.
Reach unlisted_reach(const MemberOf& member) {
  const syntax::Member& declared = *member.member;
  if (!member.owner->guarded || declared.kind == MemberKind::state || member.is_for_old_heirs()) {
    return Reach::everywhere;
  }
  const bool former = declared.kind == MemberKind::variable && declared.variable->access == Visibility::former;
  return former || member.is_interface() ? Reach::module : Reach::plan;
}

// Null unless it is made of built-in types alone: aliases have no targets yet while members are placed.
types::TypePtr plain_type(const Model& model, const MemberOf& member) {
  const syntax::Expr* type = member.queue != nullptr ? member.member->queue->type : member.member->variable->type;
  if (type == nullptr) return nullptr;
  for (std::vector<const syntax::Expr*> open{type}; !open.empty();) {
    const syntax::Expr& part = *open.back();
    open.pop_back();
    if (part.kind == syntax::ExprKind::class_ref) {
      const types::TypePtr named = model.named_type(as<syntax::ClassRef>(part).name, member.owner);
      if (!named || named->kind == types::TypeKind::alias) return nullptr;
    }
    syntax::for_each_child(part, [&](const syntax::Expr& child) { open.push_back(&child); });
  }
  return model.constant_type(*type, member.owner);
}

// For two parameters, inputs or outputs. An heir has always known a required parameter: no later version can add one.
std::string_view obstacle_in_interface(const Model& model, const MemberOf& inherited, const MemberOf& added) {
  if (inherited.queue == nullptr && inherited.member->variable->value == nullptr) return {};
  if (!added.owner->sees(inherited)) return "that one is not offered";
  if (inherited.queue != nullptr) {
    const syntax::QueueDecl& theirs = *inherited.member->queue;
    const syntax::QueueDecl& ours = *added.member->queue;
    if (theirs.direction != ours.direction || takes_operator(theirs) != takes_operator(ours)) {
      return "that one is declared differently (input, operator input or output)";
    }
  }
  return overlap(plain_type(model, inherited), plain_type(model, added)) ? "" : "that one has another type";
}

// Why a member of another module does not override the inherited one of its name; empty if it does.
std::string_view obstacle_to_override(const Model& model, const MemberOf& offered, const MemberOf& added) {
  const syntax::Member& theirs = *offered.member;
  if (offered.is_interface() && added.is_interface()) return obstacle_in_interface(model, offered, added);
  if (offered.is_for_old_heirs()) return "that one is kept only for plans that read or call it";
  if (theirs.kind == MemberKind::alias) return added.member->alias->extends ? "" : "types can only be extended";
  if (offered.is_final) return "that one is final";
  if (theirs.kind == MemberKind::queue && theirs.queue->direction != added.member->queue->direction) {
    return "that one is declared differently (input, output or queue)";
  }
  const bool is_typed = theirs.kind == MemberKind::queue || theirs.kind == MemberKind::variable;
  if (is_typed && !overlap(plain_type(model, offered), plain_type(model, added))) return "that one has another type";
  if (theirs.kind == MemberKind::action && serves_other_queues(*theirs.action, added)) {
    return "that one takes from other queues";
  }
  if (theirs.kind != MemberKind::function) return {};
  return takes_the_calls_of(*added.member->function, *theirs.function) ? "" : "that one is called with other arguments";
}

}  // namespace

std::string as_listed(const MemberOf& member) {
  return "`" + syntax::print(syntax::ListedName{member.member->kind, {member.name, {}}}) + "`";
}

std::set<std::string_view> queues_of(const syntax::ActionDecl& action) {
  std::set<std::string_view> names;
  for (const syntax::ActionItem& item : action.items) {
    if (item.arc == nullptr || item.arc->source.kind != syntax::SourceKind::queue) continue;
    names.insert(item.arc->source.name.text);
  }
  return names;
}

// Such an action does another job. If it replaced the inherited one, nothing would take that one's tokens any more.
bool serves_other_queues(const syntax::ActionDecl& inherited, const MemberOf& added) {
  const std::set<std::string_view> theirs = queues_of(inherited);
  const std::set<std::string_view> ours = queues_of(*added.member->action);
  const auto declares_one = [&](const syntax::Member& member) {
    return member.kind == MemberKind::queue &&
           std::ranges::any_of(member.queue->names, [&](const syntax::Name& one) { return ours.contains(one.text); });
  };
  return !theirs.empty() && std::ranges::none_of(ours, [&](std::string_view one) { return theirs.contains(one); }) &&
         std::ranges::any_of(added.owner->decl->members, declares_one);
}

bool MemberOf::is_interface() const {
  if (member->kind == MemberKind::queue) return member->queue->direction != syntax::Direction::internal;
  if (member->kind != MemberKind::variable) return false;
  if (member->variable->access == Visibility::public_) return true;
  if (origin == nullptr || origin == owner) return false;
  const auto first = std::ranges::find_if(
      origin->members, [&](const MemberOf& one) { return one.member->kind == MemberKind::variable && one.key == key; });
  return first != origin->members.end() && first->is_interface();  // an override need not repeat `public`
}

bool MemberOf::is_for_old_heirs() const {
  if (member->kind == MemberKind::function) return member->function->access == Visibility::former;
  return member->kind == MemberKind::variable &&
         (member->variable->access == Visibility::computed || member->variable->access == Visibility::field);
}

bool Shape::sees(const MemberOf& member) const {
  return member.owner == this || member.reach == Reach::everywhere || lineage->name.ends_with(kTestSuffix) ||
         (member.reach == Reach::module && member.origin->module == module);
}

std::string_view Shape::key_of(MemberKind kind, std::string_view name) const {
  const auto found = keys.find({kind, name});
  return found == keys.end() ? name : found->second;
}

void Model::place_in_module(Shape& shape) {
  std::string_view name = shape.lineage->name;
  if (name.ends_with(kTestSuffix)) name.remove_suffix(kTestSuffix.size());
  shape.module = name.substr(0, name.find("::"));
  shape.guarded = !shape.decl->lists.empty();
  for (const Shape* at = shape.parent; at != nullptr; at = at->parent) {
    if (!at->guarded) continue;
    shape.has_guarded_ancestor = true;
    (at->module == shape.module ? shape.guarded : shape.foreign) = true;
  }
}

void Model::add_member(Shape& shape, MemberIndex& index, MemberOf added) {
  const MemberKind kind = added.member->kind;
  const syntax::Name name = name_of(added);
  added.name = name.text;
  std::vector<std::size_t>& namesakes = index[{kind, name.text}];
  if (std::ranges::any_of(namesakes, [&](std::size_t i) { return shape.members[i].owner == &shape; })) {
    if (kind == MemberKind::state) {
      report(Code::duplicate_member, name.span, "this plan already declares states of this kind",
             "a plan has at most one region of input states and one of its own: declare all its states in one list");
    } else {
      report(Code::duplicate_member, name.span, quoted(name.text) + " is declared twice in this plan",
             "give one of them another name");
    }
    return;
  }
  if (MemberOf* inherited = overridden_by(shape, namesakes, added)) {  // an override keeps its ancestor's place
    inherited->member = added.member;
    inherited->owner = added.owner;
    inherited->queue = added.queue;
    added.key = inherited->key;
  } else {
    if (kind == MemberKind::alias && added.member->alias->extends) {
      report(Code::unknown_type, name.span, "there is no inherited type " + quoted(name.text) + " to extend",
             why_unknown(shape, kind, name.text));
    }
    for (const std::size_t i : namesakes) {  // it must not take the tokens of the rule that it was written to replace
      if (kind == MemberKind::action && shape.members[i].is_final) added.after = i;
    }
    added.origin = &shape;
    added.key = new_key(shape, namesakes, added);
    added.reach = unlisted_reach(added);
    namesakes.push_back(shape.members.size());
    shape.members.push_back(added);
  }
  if (added.key != added.name) shape.keys[{kind, added.name}] = added.key;
}

// Null if the member is a new one. If its author may have meant an override, that is reported.
MemberOf* Model::overridden_by(Shape& shape, const std::vector<std::size_t>& namesakes, const MemberOf& added) {
  if (added.is_for_old_heirs()) return nullptr;
  const MemberKind kind = added.member->kind;
  const MemberOf* refused = nullptr;
  for (auto i = namesakes.rbegin(); i != namesakes.rend(); ++i) {
    MemberOf& inherited = shape.members[*i];
    if (!shape.sees(inherited) && !(inherited.is_interface() && added.is_interface())) continue;
    const bool protected_from_it = inherited.origin->guarded && inherited.origin->module != shape.module;
    if (!protected_from_it && !inherited.is_for_old_heirs()) return &inherited;
    if (obstacle_to_override(*this, inherited, added).empty()) return &inherited;
    refused = &inherited;
  }
  const std::string own = as_listed(added) + " stays this plan's own and ";
  if (refused != nullptr) {
    const auto consults_it = [&](const MemberOf& one) { return stands_in_for(shape, one, added); };
    if (std::ranges::any_of(shape.members, consults_it)) return nullptr;
    const std::string qualified = std::string(refused->origin->module) + "::" + std::string(added.name);
    report(
        Code::overrides_nothing, name_of(added).span,
        own + "does not replace that of plan " + quoted(refused->origin->lineage->name) + ": " +
            std::string(obstacle_to_override(*this, *refused, added)),
        refused->is_interface() && added.is_interface()
            ? "the inherited code keeps using its own, which manifests and operators can name as " + quoted(qualified)
            : "the inherited code keeps using its own; rename this one to make that clear");
  } else if (kind == MemberKind::action || kind == MemberKind::function) {
    const std::string advice(advice_for(shape, kind, added.name));
    if (!advice.empty()) {
      report(Code::overrides_nothing, name_of(added).span, own + "replaces nothing: the inherited one was removed",
             advice);
    }
  }
  return nullptr;
}

// The members of a foreign heir always have their module in front, so that their stored names stay the same when the
// parent gains or loses one with that name.
std::string_view Model::new_key(const Shape& shape, const std::vector<std::size_t>& namesakes, const MemberOf& added) {
  const MemberKind kind = added.member->kind;
  if (kind == MemberKind::state || is_built_in(added)) return added.name;
  const auto in_front = [&](std::string_view scope) -> std::string_view {
    return keys_.emplace_back(std::string(scope) + "::" + std::string(added.name));
  };
  const std::string_view key = shape.foreign ? in_front(shape.module) : added.name;
  const auto taken = std::ranges::find_if(namesakes, [&](std::size_t i) { return shape.members[i].key == key; });
  if (taken == namesakes.end()) return key;
  if (is_stored(kind) && !added.is_for_old_heirs()) {
    report(Code::duplicate_member, name_of(added).span,
           "plan " + quoted(shape.members[*taken].origin->lineage->name) + " already has a private " + as_listed(added),
           "variables, queues and actions are stored by module and name: rename one, or share it to override it");
  }
  return in_front("::" + shape.lineage->name).substr(2);
}

// A list may also name what an ancestor in the same module declares.
void Model::apply_lists(Shape& shape, const MemberIndex& index) {
  const auto widen = [&](MemberKind kind, std::string_view name, ListKind list) {
    const auto namesakes = index.find({kind, name});
    if (namesakes == index.end()) return false;
    for (auto i = namesakes->second.rbegin(); i != namesakes->second.rend(); ++i) {
      MemberOf& member = shape.members[*i];
      if (member.origin->module != shape.module || member.is_for_old_heirs()) continue;
      member.reach = std::max(member.reach, list == ListKind::shares ? Reach::module : Reach::everywhere);
      member.is_final |= list == ListKind::offers_final;
      return true;
    }
    return false;
  };
  for (const syntax::NameList& list : shape.decl->lists) {
    if (list.kind == ListKind::removed) continue;
    for (const syntax::ListedName& listed : list.names) {
      const bool is_action = listed.kind == MemberKind::queue && widen(MemberKind::action, listed.name.text, list.kind);
      if (widen(listed.kind, listed.name.text, list.kind) || is_action || has_unread(shape.decl->span)) continue;
      std::vector<std::string> written;
      for (const MemberOf& one : shape.members) {
        written.push_back(syntax::print(syntax::ListedName{one.member->kind, {one.name, {}}}));
      }
      report(Code::unknown_member, listed.name.span,
             "the plans of this module declare no `" + syntax::print(listed) + "` up to here",
             did_you_mean(syntax::print(listed), {written.begin(), written.end()}));
    }
  }
}

// The code of each ancestor keeps the types that it saw, unless this plan overrides or extends them. This plan's own
// code loses those that are private.
void Model::separate_type_scopes(Shape& shape) {
  if (!shape.has_guarded_ancestor) return;
  const auto inherited_scope = [&shape](const Shape& ancestor) {
    return ancestor.decl->type_parameters.empty() ? &shape.parent->scope_of(ancestor) : &shape.scope_of(ancestor);
  };
  std::map<types::TypePtr, types::TypePtr> replaced;
  for (std::size_t i = 0; i < shape.parent->members.size(); ++i) {
    const MemberOf& before = shape.parent->members[i];
    if (before.member->kind != MemberKind::alias || shape.members[i].owner != &shape) continue;
    replaced[named_type(before.name, inherited_scope(*before.owner))] = named_type(before.name, &shape);
  }
  for (const Shape* at = shape.parent; at != nullptr; at = at->parent) {
    const Shape* scope = inherited_scope(*at);
    if (!replaced.empty()) {
      Shape& copy = *instances_.emplace_back(std::make_unique<Shape>());
      copy.decl = scope->decl;
      copy.lineage = scope->lineage;
      for (const auto& [name, type] : scope->aliases) {
        copy.aliases[name] = replaced.contains(type) ? replaced[type] : type;
      }
      scope = &copy;
    }
    shape.instances[at] = scope;
  }
  const auto own = shape.aliases;
  for (const MemberOf& one : shape.members) {
    if (one.member->kind == MemberKind::alias) shape.aliases.erase(std::string(one.name));
  }
  for (const MemberOf& one : shape.members) {
    if (one.member->kind != MemberKind::alias || !shape.sees(one)) continue;
    const auto& declared = one.owner == &shape ? own : shape.scope_of(*one.owner).aliases;
    shape.aliases[std::string(one.name)] = declared.find(one.name)->second;
  }
}

std::vector<MemberOf> Model::offered(const Shape& shape) {
  std::map<std::pair<MemberKind, std::string_view>, MemberOf> nearest;
  for (const MemberOf& one : shape.members) {
    if (one.reach != Reach::everywhere) continue;
    const auto [known, is_new] = nearest.try_emplace({one.member->kind, one.name}, one);
    const bool is_final = one.is_for_old_heirs() ? is_new || known->second.is_final : one.is_final;
    if (one.owner->is_a(*known->second.owner)) known->second = one;
    known->second.is_final = is_final;
  }
  std::vector<MemberOf> all;
  all.reserve(nearest.size());
  for (const auto& [_, one] : nearest) all.push_back(one);
  return all;
}

std::string Model::why_unknown(const Shape& shape, MemberKind kind, std::string_view name) {
  if (const std::string_view advice = advice_for(shape, kind, name); !advice.empty()) {
    return "it was removed: " + std::string(advice);
  }
  const auto hidden = std::ranges::find_if(
      shape.members, [&](const MemberOf& one) { return one.member->kind == kind && one.name == name; });
  if (hidden == shape.members.end()) return {};
  const std::string plan = "plan " + quoted(hidden->origin->lineage->name);
  return hidden->origin->module == shape.module ? "it is private to " + plan + ": add it to `shares` there"
                                                : plan + " has it, but does not offer it to other modules";
}

}  // namespace plan::check
