// What names mean: locals, the plan's variables, types; and where assignments put values.
#include <algorithm>
#include <utility>

#include "check/consulted.h"
#include "engine/compiler.h"
#include "engine/namesakes.h"
#include "functions/function.h"

namespace plan::engine {

using syntax::ExprKind;
using types::TypeKind;
using types::TypePtr;
using values::Value;

namespace {

std::optional<std::size_t> capture_number(std::string_view name) {
  if (name.empty() || !std::all_of(name.begin(), name.end(), [](char c) { return c >= '0' && c <= '9'; })) return std::nullopt;
  constexpr std::size_t kMostDigits = 6;   // more groups than a regular expression can have
  return name.size() > kMostDigits ? SIZE_MAX : static_cast<std::size_t>(std::stoul(std::string(name)));
}

}  // namespace

// Of members with one name, that keeps it which other processes know by it; else the heir's.
void PlanCompiler::choose_names() {
  if (!shape_.has_guarded_ancestor) return;
  const auto rank = [](const Shape::MemberOf& one) { return one.is_interface() ? 2 : one.is_for_old_heirs() ? 0 : 1; };
  std::map<std::pair<syntax::MemberKind, std::string_view>, const Shape::MemberOf*> holders;
  std::map<std::string_view, const Shape::MemberOf*> shown;      // `$reference.name` is a parameter or a queue
  for (const Shape::MemberOf& member : shape_.members) {
    const Shape::MemberOf*& holder = holders[{member.member->kind, member.name}];
    const Shape::MemberOf* loser = holder == nullptr || rank(member) >= rank(*holder) ? std::exchange(holder, &member) : &member;
    if (loser != nullptr) renamed_.emplace(loser->member->kind, loser->key);
    const Shape::MemberOf* hidden = member.is_interface() ? std::exchange(shown[member.name], &member) : nullptr;
    if (hidden != nullptr && !member.origin->sees(*hidden)) renamed_.emplace(hidden->member->kind, hidden->key);
  }
}

std::string PlanCompiler::name_of(const Shape::MemberOf& member) const {
  if (!renamed_.contains({member.member->kind, member.key})) return std::string(member.name);
  return member.key == member.name ? std::string(member.origin->module) + "::" + std::string(member.name) : std::string(member.key);
}

std::string PlanCompiler::name_in_others(std::string_view name) const {
  const bool qualify = !compiler_.late() && has_namesake(compiler_.model(), module_, name);
  return qualify ? std::string(module_) + "::" + std::string(name) : std::string(name);
}

NodePtr PlanCompiler::member_of(const syntax::MethodCall& expr, NodePtr receiver) const {
  if (compiler_.member(expr) != check::Member::of_value) {
    std::string name = name_in_others(expr.name.text);
    if (name != expr.name.text) return qualified_member(expr.span, std::move(receiver), std::move(name));
  }
  return std::make_shared<MemberNode>(expr.span, std::move(receiver), expr.name.text);
}

std::uint32_t PlanCompiler::variable_slot(std::string_view name) const {
  const check::VariableSymbol* known = names_ ? names_->variable(name) : nullptr;
  return known ? find_key(code_.variables, known->key) : kNone;
}

std::uint32_t PlanCompiler::place_slot(std::string_view name) const {
  const check::QueueSymbol* known = names_ ? names_->queue(name) : nullptr;
  return known ? find_key(code_.places, known->key) : kNone;
}

std::uint32_t PlanCompiler::function_slot(std::string_view name) const {
  if (!names_) return code_.function(name);
  const Shape::MemberOf* known = names_->function(name);
  return known ? find_key(code_.functions, check::called_key(compiler_.model(), shape_, *known)) : kNone;
}

const check::VariableSymbol* PlanCompiler::derived_variable(std::string_view name) const {
  const check::VariableSymbol* known = names_ ? names_->variable(name) : nullptr;
  return known && known->is_derived() ? known : nullptr;
}

void PlanCompiler::depends_on_variable(std::uint32_t slot) {
  if (dependencies_) dependencies_->variables.insert(slot);
}

// What a variable means from a scope outwards.
NodePtr PlanCompiler::variable(const syntax::Variable& expr, const Scope* scope) {
  const bool top_scope = compiler_.late() && expr.name.starts_with("::");
  if (top_scope) scope = &root_;
  const std::string_view local_name = top_scope ? expr.name.substr(2) : expr.name;
  for (; scope != nullptr; scope = scope->outer) {
    if (scope->unevaluated.contains(local_name)) {
      const std::string message = "default expression tries to illegally access not yet evaluated $" + std::string(local_name);
      return std::make_shared<RaiseNode>(expr.span, "ARGUMENT_ERROR", message);
    }
    const auto found = scope->locals.find(local_name);
    if (found == scope->locals.end()) continue;
    const Local& local = found->second;
    used_locals_.insert(local.slot);
    if (local.certain) return std::make_shared<LocalVariable>(expr.span, local.slot);
    return std::make_shared<MaybeLocal>(expr.span, local.slot, local.flag, variable(expr, scope->outer));
  }
  std::string_view name = expr.name;
  if (const std::size_t at = name.rfind("::"); at != std::string_view::npos) name = name.substr(at + 2);
  if (const check::VariableSymbol* derived = derived_variable(name)) {
    if (dependencies_) dependencies_->all_variables = dependencies_->references = true;
    return std::make_shared<PlanCall>(expr.span, find_key(code_.functions, "$" + std::string(derived->key)), std::vector<Item>());
  }
  if (const std::uint32_t slot = variable_slot(name); slot != kNone) {
    depends_on_variable(slot);
    return std::make_shared<PlanVariable>(expr.span, slot);
  }
  if (const auto number = capture_number(expr.name)) {
    used_locals_.insert(captures_slot());
    return std::make_shared<Capture>(expr.span, captures_slot(), *number);
  }
  return std::make_shared<RaiseNode>(expr.span, "UNKNOWN_VARIABLE", "Unknown variable: '" + std::string(expr.name) + "'.");
}

NodePtr PlanCompiler::class_ref(const syntax::ClassRef& expr) {
  TypePtr type = compiler_.named_type(expr.name, scope_of_types_);
  if (!type && compiler_.late() && !functions::is_resource_type(expr.name)) {
    return std::make_shared<RaiseNode>(expr.span, "UNKNOWN_RESOURCE_TYPE", "Resource type not found: " + std::string(expr.name));
  }
  if (!type) {     // in a plan it may be of any module, which only the agent knows
    auto resource = std::make_shared<types::Type>();
    resource->kind = TypeKind::resource;
    resource->name = expr.name;
    type = resource;
  }
  return std::make_shared<Constant>(expr.span, Value::type(type));
}

std::uint32_t PlanCompiler::bind_local(std::string_view name) {
  const std::uint32_t slot = slots_++;
  scope_->locals.insert_or_assign(std::string(name), Local{slot, kNone, true});
  return slot;
}

std::uint32_t PlanCompiler::captures_slot() {
  if (captures_ == kNone) captures_ = slots_++;
  return captures_;
}

std::vector<std::string_view> PlanCompiler::variable_names() const {
  std::vector<std::string_view> names;
  for (const Scope* scope = scope_; scope; scope = scope->outer) {
    for (const auto& [name, _] : scope->locals) names.push_back(name);
  }
  if (!names_) return names;
  for (const auto& [name, _] : names_->variables) names.push_back(name);
  return names;
}

// ---------------------------------------------------------------------------------------------- assignments

// A name is set once. Where it may be set already, by a path that is not known here, that is asked when it is set.
TargetCode PlanCompiler::local_target(std::string_view name) {
  TargetCode code;
  code.kind = TargetCode::Kind::local;
  code.name = name;
  const auto known = scope_->locals.find(name);
  if (known == scope_->locals.end()) {
    code.slot = bind_local(name);
    if (scope_->branches > 0) code.flag = scope_->locals.find(name)->second.flag = slots_++;
    return code;
  }
  Local& local = known->second;
  code.slot = local.slot;
  code.flag = local.certain ? kNone : local.flag;
  code.once = true;
  local.certain = true;
  return code;
}

// For a former variable that `is $record.field`: `$record = $record + { field => value }`.
NodePtr PlanCompiler::assignment(const syntax::Assign& expr) {
  NodePtr value = expression(*expr.value);
  const bool may_be_derived = expr.target->kind == ExprKind::variable && !compiler_.member(*expr.target);
  const check::VariableSymbol* derived = may_be_derived ? derived_variable(as<syntax::Variable>(*expr.target).name) : nullptr;
  if (!derived) return std::make_shared<AssignNode>(expr.span, target(*expr.target), std::move(value));
  const auto& field = as<syntax::MethodCall>(*derived->decl->value);
  const check::Symbols* const names = std::exchange(names_, &compiler_.symbols(*derived->owner));
  TargetCode record = target(*field.receiver);
  names_ = names;
  std::vector<HashNode::Entry> entries;
  entries.emplace_back(std::make_shared<Constant>(expr.span, Value::string(field.name.text)), std::move(value));
  NodePtr merged = std::make_shared<BinaryNode>(expr.span, syntax::BinaryOp::add, std::make_shared<PlanVariable>(expr.span, record.slot),
                                                std::make_shared<HashNode>(expr.span, std::move(entries)), kNone);
  return std::make_shared<AssignNode>(expr.span, std::move(record), std::move(merged));
}

TargetCode PlanCompiler::target(const syntax::Expr& expr) {
  TargetCode code;
  if (expr.kind == ExprKind::variable) {
    const std::string_view name = as<syntax::Variable>(expr).name;
    const std::uint32_t slot = variable_slot(name);
    if (slot == kNone || compiler_.member(expr) == check::Member::local) return local_target(name);
    if (consequences_) consequences_->variables.insert(slot);
    code.name = name;
    code.kind = TargetCode::Kind::plan_variable;
    code.slot = slot;
    return code;
  }
  if (expr.kind == ExprKind::array) {
    code.kind = TargetCode::Kind::parts;
    for (const syntax::Expr* part : as<syntax::Array>(expr).items) code.parts.push_back(target(*part));
    return code;
  }
  PLAN_ASSERT(expr.kind == ExprKind::name && as<syntax::NameExpr>(expr).name == "_");
  return code;
}

}  // namespace plan::engine
