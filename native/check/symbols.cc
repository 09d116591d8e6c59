// What each plan knows by name.
#include <algorithm>

#include "base/assert.h"
#include "check/builtins.h"
#include "check/model.h"

namespace plan::check {

using syntax::MemberKind;

bool takes_operator(const syntax::QueueDecl& decl) {
  return std::any_of(decl.attributes.begin(), decl.attributes.end(), [](const syntax::Attribute& one) {
    return one.name.text == "operator" && one.value->kind == syntax::ExprKind::boolean &&
           static_cast<const syntax::Boolean*>(one.value)->value;
  });
}

const VariableSymbol* Symbols::variable(std::string_view name) const {
  const auto found = variables.find(name);
  return found == variables.end() ? nullptr : &found->second;
}

const QueueSymbol* Symbols::queue(std::string_view name) const {
  const auto found = queues.find(name);
  return found == queues.end() ? nullptr : &found->second;
}

const Shape::MemberOf* Symbols::function(std::string_view name) const {
  const auto found = functions.find(name);
  return found == functions.end() ? nullptr : &found->second;
}

bool VariableSymbol::is_derived() const {
  return decl != nullptr && (decl->access == syntax::Visibility::computed || decl->access == syntax::Visibility::field);
}

const Symbols& Model::symbols(const Shape& shape) const { return shape.has_guarded_ancestor ? visible_.at(&shape) : by_key(shape); }
const Symbols& Model::outside(const Shape& shape) const { return shape.has_guarded_ancestor ? outside_.at(&shape) : by_key(shape); }

namespace {

Symbols built_in() {
  Symbols symbols;
  for (const std::string_view name : kBuiltinVariables) symbols.variables[name] = {.name = name, .key = name};
  for (const BuiltinQueue& queue : builtin_queues()) symbols.queues[queue.name] = {.name = queue.name, .type = queue.type, .key = queue.name};
  return symbols;
}

// Of members with one name the nearest plan's counts. A module's own code never means its former function.
Symbols by_name(const Shape& shape, const Symbols& all, const std::vector<Shape::MemberOf>& members) {
  const auto rank = [&](const Shape::MemberOf& one) {
    if (one.member->kind == MemberKind::function && one.is_for_old_heirs() && one.origin->module == shape.module) return 0;
    int depth = 0;
    for (const Shape* at = one.owner; at != nullptr; at = at->parent) ++depth;
    return depth;
  };
  std::vector<std::pair<int, std::size_t>> order;
  for (std::size_t i = 0; i < members.size(); ++i) order.emplace_back(rank(members[i]), i);
  std::sort(order.begin(), order.end());
  Symbols symbols = built_in();
  symbols.own_states = all.own_states;
  symbols.input_states = all.input_states;
  symbols.own_state_names = all.own_state_names;
  symbols.input_state_names = all.input_state_names;
  for (const auto& [_, index] : order) {
    const Shape::MemberOf& one = members[index];
    if (one.member->kind == MemberKind::variable) {
      VariableSymbol& symbol = symbols.variables[one.name] = all.variables.at(one.key);
      symbol.yields = symbol.is_derived() || (one.origin->guarded && one.origin->module != shape.module && one.owner != &shape);
      symbol.is_final = one.is_final;
    }
    if (one.member->kind == MemberKind::queue) symbols.queues[one.name] = all.queues.at(one.key);
    if (one.member->kind == MemberKind::function) symbols.functions[one.name] = one;
    if (one.member->kind == MemberKind::action) symbols.actions[one.name] = one;
  }
  for (const auto& [_, one] : all.variables) {      // those beyond the limit of members are still checked
    if (one.owner == &shape) symbols.variables.try_emplace(one.name, one);
  }
  return symbols;
}

}  // namespace

void Model::collect_symbols(const Shape& shape) {
  Symbols& all = by_key_[&shape] = built_in();
  std::vector<const Shape*> lineage;
  for (const Shape* at = &shape; at != nullptr; at = at->parent) lineage.insert(lineage.begin(), at);
  for (const Shape* at : lineage) {
    for (const syntax::Member& member : at->decl->members) add_symbol(all, {&member, at});
  }
  if (!shape.has_guarded_ancestor) return;
  std::vector<Shape::MemberOf> visible = shape.members;
  std::erase_if(visible, [&](const Shape::MemberOf& one) { return !shape.sees(one); });
  visible_[&shape] = by_name(shape, all, visible);
  Symbols& outside = outside_[&shape] = by_name(shape, all, shape.members);
  for (const Shape::MemberOf& one : shape.members) {      // an heir's comes last, and keeps the name
    if (!one.is_interface()) continue;
    if (one.member->kind == MemberKind::variable) outside.variables[one.name] = all.variables.at(one.key);
    else outside.queues[one.name] = all.queues.at(one.key);
  }
}

// Ancestors come first: what an override does not say is kept. Of two members with one name in one plan the first counts.
void Model::add_symbol(Symbols& symbols, Shape::MemberOf member) const {
  if (member.member->kind != MemberKind::queue) {
    member.name = name_of(member).text;
    member.key = member.owner->key_of(member.member->kind, member.name);
  }
  switch (member.member->kind) {
    case MemberKind::variable: {
      const syntax::VariableDecl& decl = *member.member->variable;
      VariableSymbol& symbol = symbols.variables[member.key];
      if (symbol.owner == member.owner || decl.name.text == "title") return;
      symbol.name = decl.name.text;
      symbol.key = member.key;
      symbol.owner = member.owner;
      symbol.decl = &decl;
      symbol.parameter |= decl.access == syntax::Visibility::public_;
      if (decl.type != nullptr) {
        symbol.type = decl.type;
        symbol.type_owner = member.owner;
      }
      return;
    }
    case MemberKind::queue:
      for (const syntax::Name& name : member.member->queue->names) {
        const std::string_view key = member.owner->key_of(MemberKind::queue, name.text);
        QueueSymbol& symbol = symbols.queues[key];
        if (symbol.owner != member.owner) symbol = {name.text, member.owner, member.member->queue, nullptr, key};
      }
      return;
    case MemberKind::state: {
      const syntax::StateDecl& decl = *member.member->state;
      const bool input = decl.direction == syntax::Direction::input;
      (input ? symbols.input_states : symbols.own_states) = &decl;
      auto& names = input ? symbols.input_state_names : symbols.own_state_names;
      names.clear();
      for (const syntax::Name& name : decl.names) names.insert(name.text);
      return;
    }
    case MemberKind::function: {
      Shape::MemberOf& known = symbols.functions[member.key];
      if (known.owner != member.owner) known = member;
      return;
    }
    case MemberKind::action: {
      Shape::MemberOf& known = symbols.actions[member.key];
      if (known.owner != member.owner) known = member;
      return;
    }
    case MemberKind::alias: return;
  }
  PLAN_ASSERT(false);
}

}  // namespace plan::check
