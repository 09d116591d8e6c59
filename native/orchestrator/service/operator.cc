// What operators say to served processes.
#include <algorithm>

#include "check/hooks.h"
#include "engine/code.h"
#include "engine/program.h"
#include "orchestrator/service/service_state.h"
#include "values/json.h"

namespace plan::orchestrator {

namespace {

constexpr std::size_t kValueLogged = 1024;   // bytes of it

// Of the process itself, without those that it made.
boost::json::object picture(const engine::Engine& engine) {
  const boost::json::value described = engine.describe();
  const auto& own = described.at("processes").as_object().begin()->value();
  return {{"states", own.at("states")}, {"variables", own.at("variables")}, {"queues", own.at("queues")},
          {"waiting", waiting(engine)}, {"ended", own.at("ended")}};
}

// Of two pictures the variables and queues that differ.
void keep_changes(boost::json::object& before, boost::json::object& after) {
  for (const char* part : {"variables", "queues"}) {
    auto &old = before[part].as_object(), &fresh = after[part].as_object();
    for (const auto& [name, value] : boost::json::object(old)) {
      const auto* other = fresh.if_contains(name);
      if (other == nullptr || *other != value) continue;
      old.erase(name);
      fresh.erase(name);
    }
  }
}

boost::json::value secured(boost::json::value json) {
  redact(json);
  return json;
}

boost::json::object outcome(const engine::Effects& effects) {
  boost::json::array answers, actions, messages, failures;
  for (const auto& answer : effects.answers) answers.push_back(boost::json::string(values::to_string(answer)));
  for (const auto& firing : effects.firings) actions.push_back({{"process", firing.process}, {"action", firing.action}});
  for (const auto& message : effects.messages) {
    messages.push_back({{"kind", engine::to_string(message.kind)}, {"name", message.name},
                        {"to", {{"certname", message.to.certname}, {"resource", message.to.resource}}}});
  }
  for (const auto& letter : effects.dead_letters) {
    failures.push_back({{"process", letter.process}, {"action", letter.action}, {"message", letter.message}});
  }
  return {{"answers", std::move(answers)}, {"actions", std::move(actions)}, {"messages", std::move(messages)},
          {"dead_letters", std::move(failures)}};
}

std::string inputs_text(const engine::Engine& engine) {
  std::string text;
  for (const auto& input : engine.operator_inputs()) {
    text += (text.empty() ? "" : "; ") + input.name + ", " + input.type + (input.about.empty() ? "" : " (" + input.about + ")");
  }
  return text.empty() ? "Its plan has no operator inputs." : "Operator inputs: " + text + ".";
}

std::string situation(const engine::Engine& engine) {
  std::string states, reasons;
  const auto own = picture(engine);
  for (const auto& state : own.at("states").as_array()) states += (states.empty() ? "" : ", ") + std::string(state.as_string());
  for (const auto& one : engine.waiting()) reasons += (reasons.empty() ? "" : "; ") + one.text();
  std::string text = states.empty() ? "" : "State of the plan: " + states + ".";
  if (!reasons.empty()) text += (text.empty() ? "" : " ") + ("It waits for " + reasons + ".");
  return text;
}

// As an operator is told: see Service::order().
Error told(const Error& error, const engine::Engine& engine, const Service::Order& order) {
  if (error.code == "engine.input") {
    return {"unknown_input", "cluster '" + order.title + "' has no operator input '" + order.input + "'", inputs_text(engine)};
  }
  if (error.code == "engine.token") return {"malformed", "value: " + error.message, inputs_text(engine)};
  if (error.code == "engine.ended") return {"not_taken", error.message};
  if (error.code == "engine.failed") return {"refused", error.message, error.help};
  if (error.code != "engine.not_taken") return error;
  return {"not_taken", error.message + (error.help.empty() ? "" : ": " + error.help), situation(engine)};
}

// The plan's answers say what the input does. They take the place of a hash or a flag, which only the log has.
std::string timeline_entry(const Service::Order& order, const std::string& value, const boost::json::array& answers) {
  const std::string sent = order.by + " sent " + order.input;
  if (answers.empty()) return sent + value;
  std::string text;
  for (const auto& answer : answers) text += (text.empty() ? "" : "; ") + std::string(answer.as_string());
  return sent + (order.value.is_object() || order.value == true ? "" : value) + ": " + text;
}

boost::json::object timeline_fields(const Service::Order& order, const std::string& value, const boost::json::array& answers) {
  boost::json::array kept;
  std::size_t room = Timeline::kTextBytes;
  for (const auto& answer : answers) {
    if (room == 0) break;
    kept.emplace_back(clipped(std::string(answer.as_string()), room));
    room -= std::min(room, answer.as_string().size() + 1);
  }
  boost::json::object fields{{"topic", "command"}, {"by", order.by}, {"input", order.input}, {"answers", std::move(kept)}};
  if (answers.empty() || !(order.value.is_object() || order.value == true)) fields["value"] = clipped(value.substr(1), Timeline::kTextBytes);
  if (!order.person.empty()) fields["person"] = order.person;
  if (!order.reason.empty()) fields["reason"] = order.reason;
  // Only one that the plan has repeated: the rest of a value is not for all readers of the timeline.
  const auto* summary = order.value.is_object() ? order.value.get_object().if_contains("summary") : nullptr;
  if (summary != nullptr && answers.size() > 1 && answers[1] == *summary) fields["summary"] = clipped(std::string(summary->as_string()), Timeline::kTextBytes);
  return fields;
}

// `galera::starts` is logged and shown as `starts`, unless the plan means another input by that.
std::string shortest_name(const Process* process, const std::string& input) {
  const engine::PlanCode* plan = process == nullptr ? nullptr : process->program->find(process->declaration.plan);
  const std::string plain(engine::without_module(input));
  return plan == nullptr || plan->place(plain) == plan->place(input) ? plain : input;
}

}  // namespace

Result<boost::json::value> Service::State::order(const Order& order, Instant now) {
  Process* process = served(order.title);
  if (process == nullptr) return Error{"unknown_cluster", "there is no cluster '" + order.title + "' here"};
  if (full && !order.dry_run) return store_full();
  const auto value = values::from_json(order.value, process->program.get());
  if (!value) return Error{"malformed", "value: " + value.error().message, inputs_text(*process->engine)};
  now = advance(now);
  const values::Value veto = consult(*process, check::kVetoHook, order.input, *value, now);
  if (veto.is(values::Kind::string)) return Error{"refused", values::to_string(veto)};
  const values::Value comment = consult(*process, check::kCommentHook, order.input, *value, now);
  const std::unique_ptr<engine::Engine> trial = order.dry_run ? process->engine->copy() : nullptr;
  engine::Engine& engine = trial ? *trial : *process->engine;
  boost::json::object before = picture(engine);
  engine::Effects effects = engine.step(engine::Ordered{order.input, *value, order.by}, now);
  if (effects.refused) return told(*effects.refused, engine, order);
  boost::json::object after = picture(engine);
  keep_changes(before, after);
  boost::json::object answer{{"cluster", order.title}, {"input", order.input}, {"by", order.by}, {"taken", true}, {"dry_run", order.dry_run}};
  for (auto& item : outcome(effects)) answer[item.key()] = std::move(item.value());
  if (comment.is(values::Kind::string)) answer.at("answers").as_array().emplace_back(values::to_string(comment));
  answer["before"] = secured(std::move(before));
  answer["after"] = secured(std::move(after));
  if (!trial) apply(*process, std::move(effects), now);
  return boost::json::value(std::move(answer));
}

// The value, for the audit. What the input's type refused may be a secret that was not marked as one.
std::string Service::State::shown_value(const Order& order, std::string_view code) const {
  if (code != "ok" && code != "dry_run" && code != "not_taken" && code != "refused") return "";
  return " " + clipped(values::inspect(*values::from_json(order.value, served(order.title)->program.get())), kValueLogged);
}

Result<boost::json::value> Service::order(const Order& given, Instant now) {
  State& state = *state_;
  if (state.failure) return *state.failure;
  Order order = given;
  order.input = shortest_name(state.served(given.title), given.input);
  auto answer = state.order(order, now);
  std::string code = order.dry_run ? "dry_run" : "ok";
  if (!answer) code = answer.error().code;
  state.log({.level = answer ? LogLevel::info : LogLevel::warning,
             .message = order.title + ": operator " + order.by + (order.dry_run ? " tested " : " sent ") + order.input +
                        state.shown_value(order, code) + ": " + code + (answer || code == "malformed" ? "" : ": " + answer.error().message),
             .event = "operator", .cluster = order.title, .code = code, .address = order.address, .by = order.by,
             .input = order.input});
  if (answer && !order.dry_run) {
    Process& process = *state.served(order.title);
    const std::string value = state.shown_value(order, code);
    const auto& answers = answer->at("answers").as_array();
    process.timeline.add(timeline_entry(order, value, answers), state.latest, timeline_fields(order, value, answers));
    state.tell(process);
    state.revise(process);
  }
  return answer;
}

}  // namespace plan::orchestrator
