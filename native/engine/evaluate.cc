#include "engine/evaluate.h"

#include <algorithm>

#include <absl/cleanup/cleanup.h>

#include "engine/code.h"
#include "engine/expression.h"
#include "engine/nodes_control.h"

namespace plan::engine {

using values::EvaluationError;
using values::Value;

void ProcessView::say(std::size_t, std::span<const Value>) {
  throw EvaluationError("EFFECT", "writing to the log has a side effect, which is allowed only in the body of an action");
}

void Evaluation::exceeded() const {
  throw EvaluationError("LIMIT_STEPS", "the firing took more than " + std::to_string(max_steps_) + " steps (limit 'steps')");
}

std::optional<types::TypePtr> Evaluation::type_named(std::string_view text) {
  if (text.empty() || text[0] < 'A' || text[0] > 'Z') return std::nullopt;   // no other expression than a type
  constexpr std::uint64_t kSteps = 1000;
  spend(kSteps);
  Expression expression{std::string(text)};
  const auto value = expression.evaluate({.steps = kSteps, .call_depth = 1});
  return value && value->is(values::Kind::type) ? std::optional(value->as_type()) : std::nullopt;
}

std::optional<Value> Evaluation::call_defined(std::string_view name, std::span<const Value> arguments, functions::Block* block) {
  const std::uint32_t function = process_.code().function(name);
  if (function == kNone) return std::nullopt;
  if (block != nullptr) throw EvaluationError("ARGUMENT_MISMATCH", "'" + std::string(name) + "' does not expect a block");
  return call(function, arguments, at_);
}

// Functions are pure, so the process does not change until the outermost call returns. Until then, a function without
// arguments is computed only once: plans call such functions in loops over their members.
Value Evaluation::call(std::uint32_t function, std::span<const Value> arguments, Span site) {
  if (results_ == nullptr) {
    Results results;
    results_ = &results;
    const absl::Cleanup forget = [this] { results_ = nullptr; };
    return run(function, arguments, site);
  }
  if (!arguments.empty()) return run(function, arguments, site);
  if (const auto known = results_->find(function); known != results_->end()) {
    spend(1);
    return known->second;
  }
  return (*results_)[function] = run(function, arguments, site);
}

Value Evaluation::run(std::uint32_t function, std::span<const Value> arguments, Span site) {
  const FunctionCode& code = process_.code().functions[function];
  spend(1);
  if (stack_.size() >= max_depth_) {
    throw EvaluationError("LIMIT_CALL_DEPTH", "calls are nested deeper than " + std::to_string(max_depth_) + " (limit 'calls')");
  }
  constexpr std::size_t kUsualDepth = 8;
  stack_.reserve(kUsualDepth);
  stack_.push_back({code.name, site});
  if (arguments.size() > most_arguments(code.parameters) || arguments.size() < least_arguments(code.parameters)) {
    throw EvaluationError("ARITY_MISMATCH", "'" + code.name + "' expects " + std::to_string(code.parameters.size()) +
                                                " arguments, got " + std::to_string(arguments.size()));
  }
  Frame frame{*this, std::vector<Value>(code.slots)};
  bind_parameters(code.parameters, arguments, code.name, frame);
  Value result;
  try {
    result = code.body->evaluate(frame);
  } catch (const Jump& jump) {   // next() and return() end the function
    result = jump.value();
  }
  if (!code.return_type.surely_takes(result)) require(code.return_type, result, "the value returned by '" + code.name + "'", frame);
  stack_.pop_back();
  at_ = site;
  return result;
}

std::size_t least_arguments(const std::vector<ParameterCode>& parameters) {
  std::size_t least = 0;
  for (const ParameterCode& parameter : parameters) {
    const types::TypePtr& type = parameter.type.fixed;
    const bool sized = parameter.captures_rest && type && type->resolved().kind == types::TypeKind::array;
    if (sized) least += static_cast<std::size_t>(type->resolved().min);
    else if (!parameter.captures_rest && !parameter.default_value) ++least;
  }
  return least;
}

std::size_t most_arguments(const std::vector<ParameterCode>& parameters) {
  if (parameters.empty() || !parameters.back().captures_rest) return parameters.size();
  const types::TypePtr& type = parameters.back().type.fixed;
  const bool sized = type && type->resolved().kind == types::TypeKind::array && type->resolved().max != types::kMaxInteger;
  return sized ? parameters.size() - 1 + static_cast<std::size_t>(type->resolved().max) : SIZE_MAX;
}

namespace {

Value default_of(const ParameterCode& parameter, Frame& frame) {
  Value value = parameter.default_value->evaluate(frame);
  return parameter.captures_rest && !value.is(values::Kind::array) ? Value::array({value}) : value;
}

Value argument_of(const ParameterCode& parameter, std::span<const Value> arguments, std::size_t index, std::string_view missing,
                  Frame& frame) {
  const bool given = index < arguments.size();
  const bool undef_alone = parameter.captures_rest && index + 1 == arguments.size() && arguments[index].is_undef();
  if (parameter.default_value && (!given || undef_alone)) return default_of(parameter, frame);
  if (parameter.captures_rest) {
    const auto rest = given ? arguments.subspan(index) : std::span<const Value>();
    return Value::array({rest.begin(), rest.end()});
  }
  if (given) return arguments[index];
  throw EvaluationError(std::string(missing), "Parameter $" + parameter.name + " is required but no value was given");
}

// The type of *$rest is that of each of its elements, unless it is an Array: then that of them all.
void require_parameter(const ParameterCode& parameter, const Value& value, std::string_view callee, Frame& frame) {
  if (!parameter.type.declared()) return;
  const std::string what = "parameter '" + parameter.name + "' of " + std::string(callee);
  const types::TypePtr type = type_of(parameter.type, frame);
  if (!parameter.captures_rest || type->resolved().kind == types::TypeKind::array) {
    return require({type, nullptr}, value, what, frame);
  }
  for (const Value& element : value.as_array()) require({type, nullptr}, element, what, frame);
}

// Most calls have one argument of the right type for each parameter. False for all other calls.
bool bind_plainly(const std::vector<ParameterCode>& parameters, std::span<const Value> arguments, Frame& frame) {
  if (arguments.size() != parameters.size()) return false;
  for (const ParameterCode& parameter : parameters) {
    if (parameter.default_value || parameter.captures_rest || parameter.type.dynamic) return false;
  }
  const Value* argument = arguments.data();
  for (const ParameterCode& parameter : parameters) {
    if (!parameter.type.surely_takes(*argument)) return false;
    if (parameter.slot != kNone) frame.slots[parameter.slot] = *argument;
    ++argument;
  }
  return true;
}

}  // namespace

void bind_parameters(const std::vector<ParameterCode>& parameters, std::span<const Value> arguments, std::string_view function, Frame& frame) {
  if (bind_plainly(parameters, arguments, frame)) return;
  const std::string callee = function.empty() ? "the lambda" : "'" + std::string(function) + "'";
  const std::string_view missing = function.empty() ? "MISSING_REQUIRED_PARAMETER" : "ARITY_MISMATCH";
  std::vector<Value> bound;
  bound.reserve(parameters.size());
  bool optional = false;
  for (std::size_t i = 0; i < parameters.size(); ++i) {
    const ParameterCode& parameter = parameters[i];
    bound.push_back(argument_of(parameter, arguments, i, missing, frame));
    if (parameter.slot != kNone) frame.slots[parameter.slot] = bound.back();
  }
  for (const ParameterCode& parameter : parameters) {
    const bool may_lack = parameter.default_value || parameter.captures_rest;
    if (optional && !may_lack) {
      throw EvaluationError("REQUIRED_PARAMETER_AFTER_OPTIONAL", "Parameter $" + parameter.name + " is required but appears after optional parameters");
    }
    optional |= may_lack;
  }
  const bool sized_rest = !parameters.empty() && parameters.back().captures_rest;
  if (sized_rest && arguments.size() > most_arguments(parameters)) {   // a lambda does not look at what it has no name for
    throw EvaluationError("ARITY_MISMATCH", callee + " expects at most " + std::to_string(parameters.size()) +
                                                " arguments, got " + std::to_string(arguments.size()));
  }
  for (std::size_t i = 0; i < parameters.size(); ++i) require_parameter(parameters[i], bound[i], callee, frame);
}

types::TypePtr type_of(const TypeCode& code, Frame& frame) {
  if (code.fixed) return code.fixed;
  if (!code.dynamic) return types::make(types::TypeKind::any);
  const Value type = code.dynamic->evaluate(frame);
  if (!type.is(values::Kind::type)) throw EvaluationError("NOT_A_TYPE", values::inspect(type) + " is not a type");
  return type.as_type();
}

void require(const TypeCode& code, const Value& value, std::string_view what, Frame& frame) {
  if (!code.declared()) return;
  const types::TypePtr type = type_of(code, frame);
  if (values::instance_of(*type, value)) return;
  throw EvaluationError("TYPE_MISMATCH", std::string(what) + " expects " + types::to_string(*type) + ", got " +
                                             types::to_string(*values::infer(value)) + " (" + values::inspect(value) + ")");
}

}  // namespace plan::engine
