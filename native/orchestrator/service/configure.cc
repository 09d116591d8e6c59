// Which processes are served: made, taken on from the store, changed, given up.
#include "engine/code.h"
#include "engine/program.h"
#include "orchestrator/memory_loss.h"
#include "orchestrator/service/service_state.h"
#include "values/json.h"

namespace plan::orchestrator {

namespace {

constexpr std::size_t kMaxStateBytes = 1024 * 1024 * 1024;   // our own text: a limit only against nonsense

Refusal refusal(const Declaration& declaration, Error error) {
  return {declaration.title, declaration.origin, std::move(error)};
}

// The first ancestor after the built-in one.
std::string_view family_of(const engine::PlanCode& plan) {
  const types::PlanLineage* at = plan.lineage.get();
  while (at->parent && at->parent->name != "orchestrator") at = at->parent.get();
  return at->name;
}

std::string_view module_of(std::string_view plan) { return plan.substr(0, plan.find("::")); }

// The state of a process, for the plan that it is to have. A related plan takes it over by name, like a later version.
Result<boost::json::value> state_for(const Process& process, const engine::PlanCode& next) {
  boost::json::value snapshot = process.engine->snapshot();
  const engine::PlanCode& current = *process.program->find(process.declaration.plan);
  if (current.name == next.name) return snapshot;
  if (family_of(current) != family_of(next)) {
    return Error{"declaration.state", "its state belongs to plan '" + current.name + "', which has no ancestor in common with '" + next.name + "'",
                 "Declare a plan that has one, or use another title to begin with a new state."};
  }
  auto& root = snapshot.at("processes").at(0).as_object();
  const bool has_become_another = root.at("plan") != root.at("made_with");
  root["made_with"] = next.name;
  if (!has_become_another) root["plan"] = next.name;
  // No stored name is an heir's, so the new heir's members must not take the values of their namesakes.
  if (module_of(current.name) == module_of(family_of(current))) root["qualified"] = true;
  return snapshot;
}

std::string describe_refusal(const Refusal& refusal, bool served) {
  constexpr std::size_t kMaxReason = 1000;   // the log has all diagnostics
  return "the declaration of '" + refusal.title + "' is refused, and " +
         (served ? "its previous plan and parameters stay in effect: " : "it is not served: ") +
         clipped(refusal.error.message, kMaxReason) + (refusal.error.help.empty() ? "" : ". " + refusal.error.help);
}

}  // namespace

// A process that the store has never seen.
std::optional<Error> Service::State::begin(Process& process, StoredDeclaration wanted, Instant now) {
  auto program = programs->compile(wanted.bundle);
  if (!program) return program.error();
  Witness* witness = options.witness;
  const bool known_before = witness != nullptr && witness->knows(wanted.resource);
  if (known_before) wanted.facts = facts_of_loss(new_epoch.value_or(epoch));
  auto engine = foundry.create(wanted, *program, now);
  if (!engine) return engine.error();
  if (known_before) {
    log(LogLevel::warning, wanted.title + ": was declared before, but is missing in this store");
  }
  process.declaration = std::move(wanted);
  process.program = std::move(program).value();
  process.engine = std::move(engine).value();
  process.certname = options.certname;
  process.declared_anew = true;
  process.followed = true;
  mark_changed(process);
  if (witness != nullptr && !known_before) unwitnessed.insert(process.declaration.resource);
  revise(process);
  log(LogLevel::info, process.declaration.title + ": created, plan " + process.declaration.plan);
  step(process, engine::Tick{}, now);
  return std::nullopt;
}

// A process that the store knows, as it was declared when it was last served.
std::optional<Error> Service::State::wake(Process& process, Instant now) {
  auto program = programs->compile(process.declaration.bundle);
  if (!program) return program.error();
  auto snapshot = values::parse_json(process.snapshot, kMaxStateBytes, 8 * values::kMaxJsonDepth);
  if (!snapshot) return Error{"declaration.state", "the stored state cannot be read: " + snapshot.error().message};
  auto engine = foundry.restore(process.declaration, *program, *snapshot, now);
  if (!engine) return engine.error();
  process.program = std::move(program).value();
  if (auto error = wake_conversations(process)) {
    process.program.reset();
    return error;
  }
  process.engine = std::move(engine).value();
  const std::string& resource = process.declaration.resource;
  if (options.witness != nullptr && !options.witness->knows(resource)) unwitnessed.insert(resource);
  process.certname = foundry.certname_in(*snapshot);
  process.count_firings(*snapshot);
  process.followed = false;
  process.woken = now;
  revise(process);
  log(LogLevel::info, process.declaration.title + ": resumed, plan " + process.declaration.plan);
  step(process, engine::Tick{}, now);
  return std::nullopt;
}

std::optional<Error> Service::State::wake_conversations(const Process& process) {
  std::map<ConversationKey, Conversation> awake;
  const auto first = dormant.lower_bound({process.declaration.resource, "", ""});
  auto last = first;
  for (; last != dormant.end() && last->first.process == process.declaration.resource; ++last) {
    auto conversation = Conversation::restore(last->second.row, last->second.receipts, last->second.messages,
                                              conversation_limits(), process.program.get());
    if (!conversation) return conversation.error();
    awake.emplace(last->first, std::move(conversation).value());
  }
  conversations.merge(awake);
  dormant.erase(first, last);
  return std::nullopt;
}

// A served process gets other parameters or another version of its plan: all of it works, or nothing is changed.
std::optional<Error> Service::State::change(Process& process, StoredDeclaration wanted, Instant now) {
  const bool other_parameters = wanted.parameters != process.declaration.parameters;
  const bool other_program = wanted.bundle != process.declaration.bundle || wanted.plan != process.declaration.plan ||
                             wanted.title != process.declaration.title;
  auto program = other_program ? programs->compile(wanted.bundle)
                               : Result<std::shared_ptr<const engine::Program>>(process.program);
  if (!program) return program.error();
  // Whether the parameters are right is known only to a process made with them.
  auto trial = foundry.create(wanted, *program, now);
  if (!trial) return trial.error();
  if (other_program) {
    const auto snapshot = state_for(process, *(*program)->find(wanted.plan));
    if (!snapshot) return snapshot.error();
    auto engine = foundry.restore(wanted, *program, *snapshot, now);
    if (!engine) return engine.error();
    process.engine = std::move(engine).value();
    process.program = std::move(program).value();
  }
  const std::string switches = wanted.plan == process.declaration.plan ? " switches to another version of its plan" : " switches to plan " + wanted.plan;
  process.declaration = std::move(wanted);
  process.declared_anew = true;
  mark_changed(process);
  revise(process);
  log(LogLevel::info, process.declaration.title + ":" + (other_program ? switches : "") +
                          (other_program && other_parameters ? " and" : "") +
                          (other_parameters ? " gets new parameters" : ""));
  if (!other_parameters) {
    step(process, engine::Tick{}, now);
    return std::nullopt;
  }
  tell_setup(process, now);
  return std::nullopt;
}

// Parameters and facts as they are declared now.
void Service::State::tell_setup(Process& process, Instant now) {
  auto setup = foundry.setup(process.declaration, *process.program);
  PLAN_ASSERT(setup.ok());   // whoever changed the declaration has read it
  engine::RunStarted input;
  input.parameters = std::move(setup->parameters);
  input.server_facts = std::move(setup->server_facts);
  step(process, input, now);
}

void Service::State::lose_memory(std::uint64_t known_epoch, Instant now) {
  new_epoch = known_epoch + 1 + (can_fork() ? options.epoch_leap() : 0);
  urgent = true;
  for (auto& [resource, process] : processes) {
    process.declaration.facts = facts_of_loss(*new_epoch);
    process.declared_anew = true;
    mark_changed(process);
    if (process.served()) tell_setup(process, now);
  }
}

std::optional<Error> Service::State::adopt(const Declaration& declaration, Instant now) {
  StoredDeclaration wanted = to_stored(declaration);
  const auto found = processes.find(declaration.resource);
  if (found == processes.end()) {
    auto error = begin(processes[declaration.resource], std::move(wanted), now);
    if (error) processes.erase(declaration.resource);
    return error;
  }
  Process& process = found->second;
  wanted.facts = process.declaration.facts;
  if (!process.served()) {
    if (auto error = wake(process, now)) {
      // What it was declared with before does not work any more (another release of this daemon, say): perhaps the new
      // does.
      StoredDeclaration before = std::exchange(process.declaration, wanted);
      if (before == wanted) return error;
      if (auto again = wake(process, now)) {
        process.declaration = std::move(before);
        return again;
      }
      process.declared_anew = true;
      mark_changed(process);
      return std::nullopt;
    }
  }
  if (process.declaration == wanted) return std::nullopt;
  return change(process, std::move(wanted), now);
}

void Service::State::retire(Process& process) {
  set_wakeup(process, std::nullopt);
  process.stop_serving();
  revise(process);
  log(LogLevel::info, process.declaration.title + ": is not declared any more; its state is kept");
  for (auto at = conversations.lower_bound({process.declaration.resource, "", ""});
       at != conversations.end() && at->first.process == process.declaration.resource; ++at) {
    gone.insert(at->first);
  }
}

std::vector<Refusal> Service::configure(std::vector<Declaration> declarations, Instant now) {
  state_->declarations = std::move(declarations);
  return state_->configure(state_->advance(now));
}

std::vector<Refusal> Service::State::configure(Instant now) {
  std::vector<Refusal> refusals;
  std::map<std::string, std::string> origins_of_titles;
  std::set<std::string> resources;
  for (const auto& declaration : declarations) {
    const auto [first, is_new] = origins_of_titles.try_emplace(declaration.title, declaration.origin);
    const bool is_new_resource = resources.insert(declaration.resource).second;
    if (!is_new || !is_new_resource) {
      refusals.push_back(refusal(declaration, Error{"declaration.duplicate", "'" + declaration.title +
                                                        "' is declared a second time, first in " + first->second}));
      continue;
    }
    if (auto error = adopt(declaration, now)) refusals.push_back(refusal(declaration, std::move(*error)));
  }
  for (auto& [resource, process] : processes) {
    if (process.served() && !resources.contains(resource)) retire(process);
  }
  titles.clear();
  for (auto& [resource, process] : processes) {
    if (process.served()) titles.emplace(process.declaration.title, &process);
  }
  if (std::exchange(forked, false)) end_conversations(now);
  const auto before = std::exchange(refused, {});
  for (const auto& one : refusals) {
    refused[one.title] = describe_refusal(one, titles.contains(one.title));
    log(LogLevel::error, one.title + ": refused: " + one.origin + ": " + one.error.message);
  }
  if (refused != before) {
    for (const auto& [_, process] : titles) revise(*process);
  }
  return refusals;
}

}  // namespace plan::orchestrator
