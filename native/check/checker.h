// The walk over one plan's members; private to this folder. Every method that takes an expression reports what is wrong
// in it and returns its static type, null when nothing is known of it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "check/constants.h"
#include "check/facts.h"
#include "check/model.h"
#include "check/overlap.h"
#include "check/resource_types.h"
#include "check/signatures.h"
#include "check/static_types.h"
#include "check/wording.h"
#include "types/text.h"
#include "base/assert.h"
#include "diagnostics/diagnostic.h"
#include "functions/function.h"
#include "syntax/ast.h"

namespace plan::check {

struct Local {
  enum class Origin : std::uint8_t { pattern, assignment, parameter, lambda };
  Span span;
  Origin origin;
  types::TypePtr type;
  bool used = false;
  bool surely_set = true;     // false: only on some paths so far
  const syntax::Expr* value = nullptr;      // of its only assignment
};

// Names of an action, a function or a lambda. A lambda's scope sees the one around it.
struct Scope {
  Scope* outer = nullptr;
  std::map<std::string_view, Local> locals;
  std::vector<std::string_view> newly_set;      // by assignments, in their order
};

enum class Purpose : std::uint8_t { declaration, guard, function, body };

// What is found once and asked for often.
struct Known {
  // What functions without a declared type return, as far as their bodies tell.
  std::map<const syntax::FunctionDecl*, types::TypePtr> results;
  std::set<const syntax::FunctionDecl*> running;
  // Declared types, by the plan in which their names mean something.
  std::map<std::pair<const syntax::Expr*, const Shape*>, types::TypePtr> declared;
};

class PlanChecker {
 public:
  PlanChecker(const Model& model, const Shape& shape, Facts& facts, Known& known,
              diagnostics::Diagnostics& diagnostics)
      : model_(model), shape_(shape), symbols_(model.symbols(shape)), facts_(facts), known_(known),
        diagnostics_(diagnostics) {}
  void run();

 private:
  // declarations.cc
  void member(const syntax::Member& member);
  void variable(const syntax::VariableDecl& decl);
  void queue(const syntax::QueueDecl& decl);
  void attribute(const syntax::QueueDecl& decl, const syntax::Attribute& attribute);
  void heard_operator(const syntax::QueueDecl& decl, const syntax::Attribute& attribute);
  void entries(const syntax::QueueDecl& decl, const syntax::Attribute& attribute, const types::TypePtr& given);
  void states(const syntax::StateDecl& decl);
  void function(const syntax::FunctionDecl& decl);
  types::TypePtr parameter(const syntax::Parameter& parameter, Local::Origin origin, types::TypePtr implied);
  void unique_names(syntax::List<syntax::Parameter> parameters);
  types::TypePtr function_result(const Shape::MemberOf& function);
  types::TypePtr body_type(const syntax::FunctionDecl& decl);

  // former.cc: what earlier versions of the plan stored
  void former_variable(const syntax::VariableDecl& decl);
  void former_states();
  bool is_former(const VariableSymbol& variable, Span use);      // reports it where the value is gone already

  void derived_variable(const syntax::VariableDecl& decl);

  // shadowing.cc: locals with the name of an inherited variable
  [[nodiscard]] bool assigns_local(const VariableSymbol& variable, const syntax::Variable& target);
  [[nodiscard]] bool is_inherited_value(const VariableSymbol& variable, const syntax::Expr& value, int depth);

  // records.cc: the members of Struct types, wherever they are named
  void unknown_member(const types::Type& record, std::string_view name, Span span,
                      diagnostics::Code code = diagnostics::Code::unknown_member);
  void absent_member(const types::Type& record, std::string_view name, Span span);
  void written_members(const types::TypePtr& declared, const syntax::Expr& value);
  void written_in_literal(const types::Type& declared, const syntax::Expr& value);
  void written_in_call(const types::TypePtr& declared, const syntax::MethodCall& call);
  types::TypePtr dug_type(const std::vector<types::TypePtr>& types, const std::vector<const syntax::Expr*>& arguments);
  types::TypePtr merged_type(const syntax::Binary& expr, const types::TypePtr& left, const types::TypePtr& right);
  void removed_members(const types::Type& record, const syntax::Expr& keys);
  [[nodiscard]] types::TypePtr as_seen_here(const types::TypePtr& type, const Shape& owner) const;

  // overrides.cc
  void overrides();
  void override_variable(const syntax::VariableDecl& decl);
  void override_queue(const syntax::QueueDecl& decl);
  void override_function(const syntax::FunctionDecl& decl);

  // actions.cc
  void action(const syntax::ActionDecl& decl);
  void arc(const syntax::Arc& arc);
  [[nodiscard]] types::TypePtr sender(const syntax::ArcSource& source) const;
  void arc_count(const syntax::Arc& arc);
  [[nodiscard]] static bool is_clock(const QueueSymbol* queue);
  void time_zone(const syntax::Arc& arc);
  [[nodiscard]] bool needs_token(const syntax::Count& count) const;
  types::TypePtr source(const syntax::Arc& arc);
  types::TypePtr queue_source(const syntax::Arc& arc);
  types::TypePtr parameter_source(const syntax::ArcSource& source);
  types::TypePtr state_source(const syntax::Arc& arc);
  types::TypePtr reference_source(const syntax::ArcSource& source);
  void pattern(const syntax::Pattern& pattern, const types::TypePtr& type);
  void array_pattern(const syntax::Pattern& pattern, const types::TypePtr& type);
  void clause(const syntax::Clause& clause);
  void awaiting(const syntax::Expr& reason, const types::TypePtr& type);
  void empty_body(const syntax::ActionDecl& decl);

  // conditions.cc
  void condition(const syntax::Arc& arc);
  void bare_state(const syntax::Expr& expr);
  [[nodiscard]] const syntax::Expr* clock_in(const syntax::Expr& expr, bool begins) const;
  void count_as_used(const syntax::Expr& expr);
  [[nodiscard]] bool is_state(std::string_view name) const;
  void wanted_states(const syntax::Arc& arc, const syntax::Expr& expr);
  bool is_of_token(const syntax::Variable& expr);
  void compared_states(const syntax::Binary& expr);
  void text_for_state(const syntax::Binary& expr);
  std::optional<bool> region_of(const syntax::Name& state);

  // statements.cc
  types::TypePtr statements(const std::vector<const syntax::Expr*>& list, bool uses_last);      // the type of the last
  bool broken_in_two(const syntax::Expr& first, const syntax::Expr& second);
  void unused_value(const syntax::Expr& statement);
  bool broken_resource(const syntax::Expr& type, const syntax::Expr& next);
  bool broken_send(const syntax::Expr& value, const syntax::Expr& next);

  // expressions.cc
  types::TypePtr expression(const syntax::Expr& expr);
  types::TypePtr type_of_expression(const syntax::Expr& expr);
  types::TypePtr operand(const syntax::Expr& expr);      // with a splat, of which nothing is known
  types::TypePtr class_ref(const syntax::ClassRef& expr);
  types::TypePtr array(const syntax::Array& expr);
  // `values`, when not null, is given the types of the entries' values.
  types::TypePtr hash(const syntax::Hash& expr, bool attributes, std::vector<types::TypePtr>* values = nullptr);
  types::TypePtr access(const syntax::Access& expr);
  types::TypePtr unary(const syntax::Unary& expr);
  types::TypePtr binary(const syntax::Binary& expr);
  types::TypePtr arithmetic(const syntax::Binary& expr, const types::TypePtr& left, const types::TypePtr& right);
  void comparison(const syntax::Binary& expr, const types::TypePtr& left, const types::TypePtr& right);
  types::TypePtr assign(const syntax::Assign& expr);
  void assign_to(const syntax::Expr& target, const types::TypePtr& type, const syntax::Expr* value);
  void assign_variable(const syntax::Variable& target, const types::TypePtr& type, const syntax::Expr* value);
  types::TypePtr branch(const syntax::If& expr);
  types::TypePtr options(const syntax::Expr& subject, syntax::List<syntax::Option> options);
  types::TypePtr block(const syntax::Block& expr);

  // calls.cc
  types::TypePtr call(const syntax::Call& expr);
  types::TypePtr method_call(const syntax::MethodCall& expr);
  types::TypePtr member_access(const syntax::MethodCall& expr, const types::TypePtr& receiver);
  types::TypePtr process_member(const syntax::MethodCall& expr, const types::Type& process);
  [[nodiscard]] bool is_member(const syntax::MethodCall& expr, const types::Type* receiver) const;
  bool bare_receiver(const syntax::MethodCall& expr);
  struct Argument {
    const syntax::Expr* expr;
    types::TypePtr type;
    bool splat;
  };
  std::vector<Argument> arguments(syntax::List<const syntax::Expr*> list);
  types::TypePtr function_call(const syntax::Expr& at, const syntax::Name& name, const std::vector<Argument>& arguments,
                               const syntax::Lambda* lambda);
  const Signature* signature(std::string_view function, const std::vector<Argument>& arguments) const;
  void signature_arguments(std::string_view function, const Signature& signature, const std::vector<Argument>& arguments);
  void lambda_arity(const functions::Function& function, const syntax::Lambda& lambda);
  types::TypePtr own_function(const syntax::Expr& at, const Shape::MemberOf& function,
                              const std::vector<Argument>& arguments, const syntax::Lambda* lambda);
  void jump(const syntax::Expr& at, std::string_view name, const std::vector<Argument>& arguments);
  bool effect_call(const syntax::Expr& at, const syntax::Name& name, const std::vector<Argument>& arguments);
  void become(const std::vector<Argument>& arguments);
  types::TypePtr lambda(const syntax::Lambda& lambda, const std::vector<types::TypePtr>& parameter_types);

  // made.cc
  types::TypePtr make_new(const syntax::MethodCall& expr);
  void process_parameters(const syntax::MethodCall& expr, const Shape& plan, const std::vector<types::TypePtr>& types);
  void resource(const syntax::MethodCall& expr, const std::vector<types::TypePtr>& types);
  void merged_attributes(const syntax::Expr& attributes, std::string_view resource, const ResourceType& type);
  const ResourceType* resource_type(const syntax::Expr& at, std::string_view name);
  void resource_attribute(const syntax::Expr& at, std::string_view name, std::string_view resource, const ResourceType& type);

  // sends.cc
  types::TypePtr send(const syntax::Send& expr);
  void send_to_name(const syntax::Send& expr, std::string_view name, const types::TypePtr& type);
  bool is_operators(const QueueSymbol& queue, Span span);      // reports it
  void send_to_state(const syntax::Send& expr, const types::TypePtr& type);
  void send_to_reference(const syntax::Send& expr, const syntax::MethodCall& target, const types::TypePtr& type);
  void set_state_of(const syntax::Send& expr, const Shape& plan);
  void broadcast(const syntax::Send& expr, const types::TypePtr& type);
  void move_states(const syntax::Expr& value);
  bool turned_around(const syntax::Send& expr);
  bool orders_resources(const syntax::Send& expr);
  // Reports when `value` surely is no instance of `declared`; `what` says who declares it.
  bool accepts(const types::TypePtr& declared, const syntax::Expr& value, const types::TypePtr& type, const std::string& what);
  // The same for each element of a collection: of `entries => *…` and `*… -> queue`.
  void accepts_each(const types::TypePtr& declared, const syntax::Expr& collection, const types::TypePtr& type, const std::string& what);
  void accepts_sent(const types::TypePtr& held, const syntax::Send& expr, const types::TypePtr& type, const std::string& what);
  bool accepts_members(const types::Type& declared, const syntax::Hash& value, const std::string& what);
  // What a literal puts into a collection: `{ a => $x }`, `$list + [$x]`, `$list << $x`.
  bool accepts_parts(const types::TypePtr& declared, const syntax::Expr& value);
  bool accepts_part(const types::TypePtr& declared, const syntax::Expr& part, const std::string& what);

  // names.cc
  types::TypePtr variable(const syntax::Variable& expr);
  types::TypePtr unknown_variable(const syntax::Variable& expr);
  void bare_name(const syntax::Expr& expr);
  void bind(const syntax::Name& name, types::TypePtr type, Local::Origin origin);
  [[nodiscard]] Local* find_local(std::string_view name);
  void note(Span use, std::string_view name);              // a local
  void note_reach(const syntax::Variable& unknown);
  void report_unused(const Scope& scope);
  void begin(Purpose purpose, Span within);
  // A declared type as far as it is known: at least the instances that it has whatever its variables hold.
  types::TypePtr known_type(const syntax::Expr& type, const Shape* in);
  // As a plan has it that may have inherited it.
  types::TypePtr type_of(const VariableSymbol& variable, const Shape& plan);
  types::TypePtr type_of(const QueueSymbol& queue, const Shape& plan);
  types::TypePtr type_of(const auto& symbol) { return type_of(symbol, shape_); }
  types::TypePtr member_type(const Shape& plan, std::string_view name);      // of a reference
  [[nodiscard]] std::vector<std::string_view> variable_names() const;
  [[nodiscard]] std::vector<std::string_view> queue_names() const;
  [[nodiscard]] std::string named_member(std::string_view unknown) const;
  // The queue of that name, or the near one that was meant: its uses then count for that.
  const QueueSymbol* known_queue(std::string_view name, Span span, bool* guessed);
  void report(diagnostics::Code code, Span span, std::string message, std::string help = {});

  // type_expressions.cc
  types::TypePtr declared_type(const syntax::Expr& expr);

  const Model& model_;
  const Shape& shape_;
  const Symbols& symbols_;
  Facts& facts_;
  Known& known_;
  diagnostics::Diagnostics& diagnostics_;
  Purpose purpose_ = Purpose::declaration;
  bool initial_ = false;      // the value is what a new variable or queue begins with
  Span within_;                           // the member that is walked
  Scope root_;
  Scope* scope_ = &root_;
  ActionFacts* action_ = nullptr;
  std::map<const syntax::Expr*, types::TypePtr> part_types_;       // of what stands in literals of the member, and beside operators
  std::map<const syntax::Expr*, const syntax::Expr*> local_values_;      // for each use of a local: what it was set to
  std::set<std::pair<const syntax::Expr*, const types::Type*>> written_;      // what written_members() has visited
  std::vector<types::TypePtr> made_types_;      // keeps those alive that written_ points to
  std::map<std::string_view, bool> means_inherited_;      // by variable: what assigns_local() has found
  types::TypePtr declared_result_;        // of the function that is walked
  bool leaves_early_ = false;             // by `return`, `next` or `break`: the last statement is not the only result
};

template <class T>
[[nodiscard]] const T& as(const syntax::Expr& expr) {
  return static_cast<const T&>(expr);
}
[[nodiscard]] inline std::string quoted(std::string_view name) { return "'" + std::string(name) + "'"; }
[[nodiscard]] inline bool is_splat(const syntax::Expr& expr) {
  return expr.kind == syntax::ExprKind::unary && as<syntax::Unary>(expr).op == syntax::UnaryOp::splat;
}
[[nodiscard]] inline const syntax::Expr& without_splat(const syntax::Expr& expr) {
  return is_splat(expr) ? *as<syntax::Unary>(expr).operand : expr;
}

// The expressions of which one gives the value of a block or a choice; none for any other expression.
[[nodiscard]] std::vector<const syntax::Expr*> outcomes(const syntax::Expr& expr);

// How many arguments parameters take.
struct Arity {
  std::size_t least;
  std::size_t most;
};
[[nodiscard]] Arity arity_of(syntax::List<syntax::Parameter> parameters);
// Whether `function` accepts every number of arguments that `inherited` does.
[[nodiscard]] bool takes_the_calls_of(const syntax::FunctionDecl& function, const syntax::FunctionDecl& inherited);

// visibility.cc
[[nodiscard]] std::string as_listed(const Shape::MemberOf& member);      // `$name`, `name()` or `name`, in backticks
[[nodiscard]] std::set<std::string_view> queues_of(const syntax::ActionDecl& action);      // that its arcs name
[[nodiscard]] bool serves_other_queues(const syntax::ActionDecl& inherited, const Shape::MemberOf& added);

// A type expression outside of plans, or the arguments of a parent.
void check_alias(const Model& model, const Shape* in, const syntax::Expr& type, diagnostics::Diagnostics& diagnostics);

}  // namespace plan::check
