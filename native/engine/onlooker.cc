// What tests say of a process: functions of a plan that inherits from the process's own, to which its queues are shown.
#include "engine/state.h"

namespace plan::engine {

using values::EvaluationError;
using values::Value;

namespace {

Value tokens_of(const Engine::State& state, const Process& process, std::uint32_t place) {
  if (process.ended && (place == kEnd || place == kFail)) {
    const bool here = process.ended->maker.empty() && process.ended->failed == (place == kFail);
    return Value::array(here ? std::vector<Value>{process.ended->value} : std::vector<Value>{});
  }
  std::vector<Value> tokens;
  if (place == kResourcesToSync) {
    for (const PendingBatch& pending : state.unsynced) {
      if (pending.process == process.number) tokens.insert(tokens.end(), pending.batch.resources.begin(), pending.batch.resources.end());
    }
    return Value::array(std::move(tokens));
  }
  for (const Token& token : process.places[place]) tokens.push_back(token.value);
  if (!process.code->places[place].latched) return Value::array(std::move(tokens));
  return tokens.empty() ? Value::undef() : tokens.back();
}

Value state_of(const Process& process, std::uint32_t region) {
  const RegionCode& code = process.code->regions[region];
  return code.states.empty() ? Value::undef() : Value::string(code.states[process.regions[region].current]);
}

// Has the variables of a process and the functions of a plan that adds nothing else to what it inherits. Queues and states
// of other processes are seen, too, as values.
class Onlooker final : public ReadOnlyView {
 public:
  Onlooker(Engine::State& state, Process& process, const PlanCode& code) : ReadOnlyView(state, process), code_(code) {}
  [[nodiscard]] const PlanCode& code() const override { return code_; }
  [[nodiscard]] Value member(const Value& reference, std::string_view name) const override {
    const Process* process = state_.local(reference);
    if (!process || process->code->variable(name) != kNone) return ReadOnlyView::member(reference, name);
    if (name == "state") return state_of(*process, kOwnRegion);
    const std::uint32_t place = process->code->place(name);
    return place == kNone ? ReadOnlyView::member(reference, name) : tokens_of(state_, *process, place);
  }
  [[nodiscard]] Value shown(std::string_view name) const {
    if (name == "state") return state_of(process_, process_.code->regions[kOwnRegion].states.empty() ? kInputRegion : kOwnRegion);
    if (name == "input_state") return state_of(process_, kInputRegion);
    const std::uint32_t place = process_.code->place(name);
    return place == kNone ? Value::undef() : tokens_of(state_, process_, place);
  }

 private:
  const PlanCode& code_;
};

}  // namespace

Process* Engine::State::find_process(std::string_view name) {
  if (name.empty()) return &root();
  for (const auto& process : processes) {
    if (process && process_name(*process) == name) return process.get();
  }
  return nullptr;
}

Result<Value> Engine::ask(std::string_view process, std::string_view plan, std::string_view function) const {
  Process* found = state_->find_process(process);
  if (!found) return Error{"engine.process", "there is no process " + std::string(process), {}};
  const PlanCode* code = state_->program->find(plan);
  const std::uint32_t index = code ? code->function(function) : kNone;
  if (index == kNone) return Error{"engine.function", "there is no function '" + std::string(function) + "'", {}};
  Onlooker view(*state_, *found, *code);
  std::vector<Value> arguments;
  for (const ParameterCode& parameter : code->functions[index].parameters) arguments.push_back(view.shown(parameter.name));
  Evaluation evaluation(view, state_->limits.steps_per_firing, state_->limits.call_depth);
  try {
    return evaluation.call(index, arguments, code->functions[index].span);
  } catch (const EvaluationError& error) {
    return Error{"engine.failed", error.what(), {}};
  }
}

}  // namespace plan::engine
