#include "check/misspellings.h"

#include <algorithm>

#include "check/checker.h"
#include "syntax/children.h"

namespace plan::check {

using diagnostics::Code;
using syntax::ExprKind;
using types::TypeKind;

namespace {

using Names = std::vector<std::string_view>;

bool asks_for_strictness(std::string_view text) {
  constexpr std::string_view kLine = "# check: strict";
  for (std::size_t at = text.find(kLine); at != std::string_view::npos; at = text.find(kLine, at + 1)) {
    const std::size_t end = at + kLine.size();
    if ((at == 0 || text[at - 1] == '\n') && (end == text.size() || text[end] == '\n' || text[end] == '\r'))
      return true;
  }
  return false;
}

// Two neighbours are swapped; or, in a longer word, one letter is wrong, missing or extra. `site` is no slip for
// `size`, nor `value` for `values`.
bool is_slip(std::string_view written, std::string_view meant) {
  constexpr std::size_t kLongWord = 5;
  const bool is_long = meant.size() >= kLongWord;
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(written, meant).in1 - written.begin());
  written.remove_prefix(same);
  meant.remove_prefix(same);
  if (written.empty() && meant == "s") return false;
  while (!written.empty() && !meant.empty() && written.back() == meant.back()) {
    written.remove_suffix(1);
    meant.remove_suffix(1);
  }
  if (written.size() == 2 && meant.size() == 2) return written[0] == meant[1] && written[1] == meant[0];
  return is_long && std::max(written.size(), meant.size()) == 1;
}

// What references to the processes of any of the plans show.
struct Interfaces {
  std::set<std::string_view> inputs{"state"}, members{"state", "title", "ended"};
  std::set<std::string_view> orchestrated;  // the modules that have a plan for the orchestrator

  explicit Interfaces(const Model& model) {
    for (const auto& shape : model.shapes()) {
      if (shape->lineage->is_a("orchestrator")) orchestrated.insert(shape->module);
      for (const Shape::MemberOf& one : shape->members) {
        if (one.owner != shape.get() || !one.is_interface()) continue;
        members.insert(one.name);
        if (one.queue != nullptr && one.member->queue->direction == syntax::Direction::input) inputs.insert(one.name);
      }
    }
  }
};

// The members of the Struct types that have a name or a value.
std::set<std::string_view> all_fields(const Model& model, const Notes& notes) {
  std::set<const types::Type*> seen{nullptr};
  std::vector<const types::Type*> open;
  const auto add = [&](const types::TypePtr& type) {
    if (seen.insert(bare(type)).second) open.push_back(bare(type));
  };
  for (const auto& [_, type] : notes.types) add(type);
  for (const auto& shape : model.shapes()) {
    for (const auto& [_, type] : shape->aliases) add(type);
  }
  std::set<std::string_view> names;
  while (!open.empty()) {
    const types::Type& type = *open.back();
    open.pop_back();
    for (const types::TypePtr& argument : type.arguments) add(argument);
    for (const types::StructMember& member : type.members) {
      names.insert(member.name);
      add(member.type);
    }
  }
  return names;
}

struct Walk {
  const Model& model;
  const Members& members;
  const Notes& notes;
  const Interfaces& interfaces;
  const std::set<std::string_view>& fields;
  diagnostics::Diagnostics& diagnostics;
  const Shape& shape;
  bool strict;

  void member(const syntax::Member& one) {
    if (one.kind == syntax::MemberKind::variable) visit(one.variable->value);
    if (one.kind == syntax::MemberKind::queue) {
      for (const syntax::Attribute& attribute : one.queue->attributes) visit(attribute.value);
    }
    if (one.kind == syntax::MemberKind::function) {
      for (const syntax::Parameter& parameter : one.function->parameters) visit(parameter.default_value);
      visit(one.function->body);
    }
    if (one.kind != syntax::MemberKind::action) return;
    for (const syntax::ActionItem& item : one.action->items) {
      visit(item.statement);
      if (item.arc == nullptr) continue;
      const syntax::ArcSource& source = item.arc->source;
      for (const auto* part : {source.condition, source.reference, source.count.minimum, source.count.maximum}) {
        visit(part);
      }
      for (const syntax::Clause& clause : item.arc->clauses) visit(clause.expression);
    }
  }

  void visit(const syntax::Expr* expr) {
    if (expr == nullptr) return;
    syntax::for_each_child(*expr, [&](const syntax::Expr& child) { visit(&child); });
    if (expr->kind == ExprKind::send) {
      const auto& send = as<syntax::Send>(*expr);
      if (!send.splat && send.target->kind == ExprKind::method_call) destination(as<syntax::MethodCall>(*send.target));
    } else if (expr->kind == ExprKind::method_call && members.contains(expr)) {
      read(as<syntax::MethodCall>(*expr));
    }
  }

  // Null if nothing is known of it.
  [[nodiscard]] const types::Type* receiver_of(const syntax::MethodCall& expr) const {
    const auto known = notes.types.find(expr.receiver);
    const types::Type* type = known == notes.types.end() ? nullptr : bare(known->second);
    return type == nullptr || type->kind == TypeKind::any || type->kind == TypeKind::variant ? nullptr : type;
  }

  // An unknown name makes the type of what follows it unknown.
  [[nodiscard]] bool has_finding(const syntax::Expr& expr) const {
    return std::ranges::any_of(diagnostics.all(), [&](const diagnostics::Diagnostic& one) {
      const bool is_name =
          one.code == Code::unknown_member || one.code == Code::unknown_variable || one.code == Code::unknown_function;
      return is_name && one.span.source == expr.span.source && one.span.begin >= expr.span.begin &&
             one.span.end <= expr.span.end;
    });
  }

  void destination(const syntax::MethodCall& expr) {
    const types::Type* type = receiver_of(expr);
    if (type == nullptr || (type->kind == TypeKind::process && !type->plan))
      of_process(expr, interfaces.inputs, "input");
  }

  // The plan of a member can be checked without that of its orchestrator, whose names are then unknown.
  void of_process(const syntax::MethodCall& expr, const std::set<std::string_view>& known, const std::string& what) {
    if (known.contains(expr.name.text)) return;
    report(expr, {known.begin(), known.end()}, strict && interfaces.orchestrated.contains(shape.module),
           "no plan has the " + what + " " + quoted(expr.name.text), "declare it in the plan of that process");
  }

  void read(const syntax::MethodCall& expr) {
    const types::Type* type = receiver_of(expr);
    if (type != nullptr && type->kind == TypeKind::process && !type->plan) {
      return of_process(expr, interfaces.members, "member");
    }
    if (type == nullptr ? interfaces.members.contains(expr.name.text) : type->kind != TypeKind::hash) return;
    if (fields.contains(expr.name.text)) return;  // it may be a record whose type the checker has lost
    Names names = functions::names();
    for (const auto& [name, function] : model.symbols(shape).functions) {
      if (!function.member->function->parameters.empty()) names.push_back(name);
    }
    report(expr, names, strict, quoted(expr.name.text) + " is neither a function nor a declared member of this value",
           "to read a key, write `[" + quoted(expr.name.text) + "]`, or declare a Struct");
  }

  void report(const syntax::MethodCall& expr, const Names& known, bool is_error, std::string message,
              std::string help) {
    const auto meant = std::ranges::find_if(known, [&](std::string_view one) { return is_slip(expr.name.text, one); });
    if ((!is_error && meant == known.end()) || has_finding(expr)) return;
    if (meant != known.end()) help = "did you mean `" + std::string(*meant) + "`? If not: " + help;
    diagnostics.report(is_error ? Code::unknown_member : Code::absent_member, expr.name.span, std::move(message),
                       std::move(help));
  }
};

}  // namespace

void check_misspellings(const Model& model, const diagnostics::Sources& sources, const Members& members,
                        const Notes& notes, diagnostics::Diagnostics& diagnostics) {
  std::set<SourceId> strict_files;
  for (const syntax::ParsedFile& file : model.files()) {
    if (asks_for_strictness(sources.text(file.source))) strict_files.insert(file.source);
  }
  const Interfaces interfaces(model);
  const std::set<std::string_view> fields = all_fields(model, notes);
  for (const auto& shape : model.shapes()) {
    bool strict = false;
    for (const Shape* at = shape.get(); at != nullptr; at = at->parent) {
      strict |= at->module == shape->module && strict_files.contains(at->decl->span.source);
    }
    Walk walk{model, members, notes, interfaces, fields, diagnostics, *shape, strict};
    for (const syntax::Member& member : shape->decl->members) walk.member(member);
  }
}

}  // namespace plan::check
