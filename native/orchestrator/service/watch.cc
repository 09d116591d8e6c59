// What the plan makes of the reports between agent runs.
#include "orchestrator/watch.h"

#include <algorithm>

#include "check/hooks.h"
#include "engine/code.h"
#include "engine/program.h"
#include "orchestrator/checks.h"
#include "orchestrator/first_step.h"
#include "orchestrator/service/service_state.h"
#include "protocol/fields.h"
#include "values/json.h"

namespace plan::orchestrator {

namespace {

constexpr std::chrono::seconds kWithoutWatcher{60};
constexpr const char* kFixThePlan =
    "'journalctl -u plan-orchestrator' shows the error; fix the plan, and run 'puppet agent -t' on the orchestrator's host";

std::int64_t milliseconds(Instant instant) { return instant.time_since_epoch().count(); }

std::string_view worse(std::string_view one, std::string_view other) {
  return std::find(kHealths.begin(), kHealths.end(), one) < std::find(kHealths.begin(), kHealths.end(), other) ? one : other;
}

// How long a member has not been heard.
class Hearing {
 public:
  Hearing(const Conversation& of, Instant now, std::chrono::milliseconds report_age) : of_(of), cutoff_(now - report_age) {
    const Instant spoke = of.note ? of.note->last_exchange : Instant{};
    const Instant seen = of.sighting ? of.sighting->heard : Instant{};
    last_ = std::max(spoke, seen);
    // An agent that runs without its watcher for so long has none any more.
    watched_ = of.sighting && spoke < seen + kWithoutWatcher;
    recent_ = ever() && now - last_ <= (watched_ ? kWatcherSilence : report_age);
    sees_ = watched_ && now - seen <= kWatcherSilence;
    steady_ = sees_ && now - of.sighting->since >= kSteady;
  }
  [[nodiscard]] bool ever() const { return last_ != Instant{}; }
  [[nodiscard]] bool recent() const { return recent_; }
  [[nodiscard]] bool watched() const { return watched_; }
  [[nodiscard]] const boost::json::object* seen() const { return sees_ ? &of_.sighting->seen : nullptr; }
  [[nodiscard]] char letter() const { return !ever() ? '-' : !recent_ ? 'o' : steady_ ? 's' : sees_ ? 'n' : 'r'; }
  [[nodiscard]] boost::json::value last_ms() const { return ever() ? boost::json::value(milliseconds(last_)) : nullptr; }
  // Since when it is as it is now.
  [[nodiscard]] boost::json::value since_ms() const { return sees_ ? boost::json::value(milliseconds(of_.sighting->since)) : last_ms(); }

  [[nodiscard]] boost::json::object about() const {
    boost::json::object all{{"ever", ever()}, {"recent", recent_}, {"steady", steady_}, {"seen", sees_ ? boost::json::value(of_.sighting->seen) : nullptr}};
    if (!ever()) all["cutoff_ms"] = milliseconds(cutoff_);   // for a plan that has stored the time of an earlier report
    if (!sees_ || !of_.sighting->has_rival) return all;
    const auto [first, second] = std::ranges::minmax(*of_.sighting, *of_.other_sighting, {}, &Sighting::address);
    auto& machines = all["machines"].emplace_array();
    for (const Sighting* one : {&first, &second}) machines.push_back({{"address", one->address}, {"seen", one->seen}});
    return all;
  }

 private:
  const Conversation& of_;
  Instant cutoff_, last_{};
  bool watched_ = false, recent_ = false, sees_ = false, steady_ = false;
};

boost::json::object process_value(const ConversationKey& key) {
  return {{"__ptype", "Process"}, {"certname", key.certname}, {"resource", key.resource}, {"plan", nullptr}};
}

bool is_process(const boost::json::value& value) {
  const auto* object = value.if_object();
  return object != nullptr && object->contains("certname") && object->contains("resource");
}

bool has_health(const boost::json::object& object) {
  const auto* health = object.if_contains("health");
  return health != nullptr && health->is_string() && std::find(kHealths.begin(), kHealths.end(), health->get_string()) != kHealths.end();
}

bool is_notice(const boost::json::value& one) {
  const auto* its = one.if_object();
  return its != nullptr && its->contains("member") && (its->at("member").is_null() || is_process(its->at("member"))) &&
         its->contains("text") && its->at("text").is_string();
}

bool is_overview(const boost::json::value& answer) {
  const auto* all = answer.if_object();
  if (all == nullptr || !has_health(*all) || !all->contains("size") || !all->contains("decisions")) return false;
  const auto *members = all->if_contains("members"), *problems = all->if_contains("problems");
  if (members == nullptr || !members->is_array() || problems == nullptr || !problems->is_array()) return false;
  const auto is_member = [](const boost::json::value& one) {
    const auto* its = one.if_object();
    return its != nullptr && its->contains("member") && is_process(its->at("member")) && its->contains("state") && its->contains("run") && has_health(*its);
  };
  const auto is_problem = [](const boost::json::value& one) { return is_notice(one) && has_health(one.get_object()); };
  if (const auto* notices = all->if_contains("notices")) {
    if (!notices->is_array() || !std::all_of(notices->get_array().begin(), notices->get_array().end(), is_notice)) return false;
  }
  return std::all_of(members->get_array().begin(), members->get_array().end(), is_member) &&
         std::all_of(problems->get_array().begin(), problems->get_array().end(), is_problem);
}

using Known = std::map<std::pair<std::string, std::string>, const Conversation*>;   // by certname and resource

const Conversation* who(const Known& known, const boost::json::value& process) {
  if (!process.is_object()) return nullptr;
  const auto found = known.find({process.at("certname").as_string().c_str(), process.at("resource").as_string().c_str()});
  return found == known.end() ? nullptr : found->second;
}

// Whether the plan names a process of the same node and the same define, which this one was under another title.
bool is_replaced(const ConversationKey& key, const boost::json::value& answer) {
  const std::string define = key.resource.substr(0, key.resource.find('[')) + "[";
  return std::ranges::any_of(answer.at("members").as_array(), [&](const boost::json::value& one) {
    const auto& named = one.at("member");
    return named.at("certname").as_string() == key.certname && named.at("resource").as_string().starts_with(define);
  });
}

boost::json::value waits(const engine::Engine& engine) {
  boost::json::array list;
  for (const auto& item : engine.waiting()) {
    boost::json::object one{{"text", item.text()}, {"for", item.text()}, {"risk", nullptr}, {"next", nullptr}, {"since_ms", milliseconds(item.since)}};
    const boost::json::value reason = values::to_json(item.reason);
    if (const auto* parts = reason.if_object()) {
      for (const char* part : {"for", "risk", "next"}) {
        const auto* text = parts->if_contains(part);
        if (text != nullptr) one[part] = *text == "none" ? nullptr : *text;
      }
    }
    list.push_back(std::move(one));
  }
  return list;
}

// A member, with what the plan says of it; that may be nothing.
boost::json::object member(const Conversation* known, const boost::json::object& told, Instant now, std::chrono::milliseconds report_age) {
  boost::json::object json{{"certname", nullptr}, {"resource", nullptr}, {"role", nullptr}, {"plan", nullptr}, {"state", nullptr},
                           {"health", nullptr}, {"position", nullptr}, {"heard_ms", nullptr}, {"watched", false},
                           {"agent", nullptr}, {"run", nullptr}, {"old_position", false}, {"replication", nullptr},
                           {"planned", nullptr}, {"jobs", nullptr}};
  for (const auto& [name, value] : told) {
    if (name != "member") json[name] = value;
  }
  if (const auto* process = told.if_contains("member")) {
    json["certname"] = process->at("certname");
    json["resource"] = process->at("resource");
  }
  if (known == nullptr) {
    if (json["health"].is_null()) json["health"] = "unknown";
    return json;
  }
  const Hearing hearing(*known, now, report_age);
  json["certname"] = known->row().key.certname;
  json["resource"] = known->row().key.resource;
  if (known->note) json["plan"] = known->note->plan;
  if (hearing.ever()) json["heard_ms"] = hearing.last_ms();
  json["watched"] = hearing.watched();
  if (const auto* seen = hearing.seen(); seen != nullptr && seen->contains("agent")) json["agent"] = seen->at("agent");
  if (json["health"].is_null()) {     // the plan has no overview
    json["health"] = "unknown";
    json["reporting"] = hearing.recent();
  }
  return json;
}

// What the plan found, with since when it is so.
boost::json::array problems(const boost::json::value& answer, const Known& known, Instant now, std::chrono::milliseconds report_age) {
  boost::json::array list;
  for (const auto& problem : answer.at("problems").as_array()) {
    boost::json::object one = problem.as_object();
    const auto* conversation = who(known, problem.at("member"));
    one.emplace("since_ms", conversation == nullptr ? nullptr : Hearing(*conversation, now, report_age).since_ms());
    one.emplace("detail", nullptr);
    one.emplace("next", nullptr);
    if (one["member"].is_object()) one["member"] = problem.at("member").at("certname");
    list.push_back(std::move(one));
  }
  return list;
}

// Plans read no clock. A notice of something that may become overdue has `from_ms`, and is left out before that time.
bool is_due(const boost::json::object& notice, Instant now) {
  const auto* from = notice.if_contains("from_ms");
  return from == nullptr || !from->is_int64() || from->get_int64() <= milliseconds(now);
}

// One that also has a `health` becomes a lasting problem then.
void promote_due_notices(boost::json::object& answer, Instant now) {
  auto* given = answer.if_contains("notices");
  if (given == nullptr) return;
  boost::json::array rest;
  for (auto& notice : given->as_array()) {
    auto& one = notice.as_object();
    if (!one.contains("from_ms") || !has_health(one) || !is_due(one, now)) {
      rest.push_back(one);
      continue;
    }
    const boost::json::value since = one.at("from_ms");
    one.erase("from_ms");
    one["since_ms"] = since;
    one["persistent"] = true;
    answer.at("health") = std::string(worse(answer.at("health").as_string(), one.at("health").as_string()));
    answer.at("problems").as_array().push_back(one);
  }
  *given = std::move(rest);
}

using Verdicts = std::map<std::pair<std::string, std::string>, boost::json::object>;   // by certname and resource

// What the plan has for the members' watchers
Verdicts verdicts_of(const boost::json::value& answer) {
  Verdicts all;
  if (!answer.is_object()) return all;
  for (const auto& one : answer.at("members").as_array()) {
    const auto* found = one.as_object().if_contains("verdicts");
    if (found == nullptr || !found->is_object()) continue;
    const auto& named = one.at("member");
    all.try_emplace({named.at("certname").as_string().c_str(), named.at("resource").as_string().c_str()}, found->get_object());
  }
  return all;
}

boost::json::object verdicts_for(const ConversationKey& key, const Verdicts& all) {
  const auto found = all.find({key.certname, key.resource});
  return found == all.end() ? boost::json::object() : found->second;
}

boost::json::array notices(const boost::json::value& answer, std::string_view name, Instant now) {
  const auto* given = answer.as_object().if_contains(name);
  boost::json::array list;
  if (given == nullptr || !given->is_array()) return list;
  for (const auto& notice : given->get_array()) {
    if (!is_notice(notice)) continue;
    boost::json::object one = notice.as_object();
    if (!is_due(one, now)) continue;
    one.erase("from_ms");
    if (one["member"].is_object()) one["member"] = notice.at("member").at("certname");
    one.emplace("next", nullptr);
    list.push_back(std::move(one));
  }
  return list;
}

// As the plan describes them. Another plan may have a field of that name for itself.
boost::json::array named_rows(const boost::json::value& answer, std::string_view name, std::string_view field, boost::json::kind kind) {
  const auto* given = answer.as_object().if_contains(name);
  boost::json::array list;
  if (given == nullptr || !given->is_array()) return list;
  for (const auto& one : given->get_array()) {
    const auto* its = one.if_object();
    if (its == nullptr || !its->contains("name") || !its->contains(field)) continue;
    if (its->at("name").is_string() && its->at(field).kind() == kind) list.push_back(one);
  }
  return list;
}

// One that the orchestrator finds itself, and not the plan.
boost::json::object own_problem(std::string_view health, std::string_view text, std::string_view next) {
  const bool failed = health == "failed";
  return {{"code", failed ? "plan_failed" : "health_unknown"}, {"severity", failed ? "critical" : "warning"},
          {"member", nullptr}, {"health", health}, {"text", text}, {"detail", nullptr}, {"next", next}, {"since_ms", nullptr}};
}

// A recent report shows that a member's agent runs, and not that its service does. This raises no alert.
boost::json::object without_overview() {
  boost::json::object problem = own_problem("unknown", "all members have reported recently, but the plan does not report their health",
                                            "check the services yourself, or give the plan a function 'overview'");
  problem["code"] = "health_not_reported";
  problem["severity"] = "info";
  return problem;
}

}  // namespace

// ------------------------------------------------------------------------------------------------ what watchers get back

std::optional<boost::json::value> Service::call(const Watched& watched, bool over) const {
  const auto found = state_->conversations.find(watched.key);
  const CallForRun call = found == state_->conversations.end() ? CallForRun{} : found->second.call;
  const std::string number = std::to_string(state_->since) + "." + std::to_string(call.number);
  if (number == watched.known && !over) return std::nullopt;
  boost::json::value run;
  if (!call.reason.empty()) run = {{"reason", call.reason}};
  boost::json::object reply{{"protocol", protocol::kProtocolVersion}, {"known", number}, {"run", std::move(run)}};
  // For the status on members, which may not read the overview.
  const auto process = state_->processes.find(watched.key.process);
  if (process != state_->processes.end() && process->second.engine && process->second.view.answer.is_object()) {
    const Told last{boost::json::object{{"health", process->second.view.answer.at("health")}}, true};
    reply["health"] = State::health_of(process->second, last, "");
    if (auto verdicts = verdicts_for(watched.key, verdicts_of(process->second.view.answer)); !verdicts.empty()) reply["verdicts"] = std::move(verdicts);
  }
  return reply;
}

// ------------------------------------------------------------------------------------------------ what the plan makes of it

values::Value Service::State::contacts(const Process& process, Instant now, std::chrono::milliseconds report_age) const {
  boost::json::array blind;
  for (const auto& [certname, reported] : process.blind_hosts) {
    if (now <= reported + report_age) blind.emplace_back(certname);
  }
  const boost::json::array replicas = replica_reports(process, now);
  boost::json::array heard;
  for (const auto* conversation : present_members(process)) {
    heard.push_back(process_value(conversation->row().key));
    heard.push_back(Hearing(*conversation, now, report_age).about());
    if (!blind.empty()) heard.back().as_object()["blind_hosts"] = blind;
    if (!replicas.empty()) heard.back().as_object()["replicas"] = replicas;
  }
  const auto all = values::from_json(boost::json::object{{"__ptype", "Hash"}, {"__pvalue", std::move(heard)}}, process.program.get());
  PLAN_ASSERT(all.ok());
  return *all;
}

// What the plan's functions of this name say of an operator input, joined; undef if none says anything. An heir's function
// does not replace a private one of its parent. One that fails says nothing: the input may be what ends an outage.
values::Value Service::State::consult(const Process& process, const char* function, std::string_view input, const values::Value& value, Instant now) const {
  if (!process.engine->has_function(function, 3) || process.engine->ended()) return {};
  std::set<std::string> names;
  for (const auto& one : process.program->find(process.declaration.plan)->functions) {
    if (engine::without_module(one.name) == function && one.parameters.size() == 3) names.insert(one.name);
  }
  if (names.empty()) names.insert(function);   // the process has become another plan
  std::optional<std::string> text;
  for (const auto& name : names) {
    const auto answer = process.engine->ask(name, {values::Value::string(engine::without_module(input)), value, contacts(process, now, kReportAge)});
    if (!answer) log(LogLevel::error, process.declaration.title + ": the plan cannot check an operator input: " + answer.error().message);
    else if (answer->is(values::Kind::string)) text = (text ? *text + "; " : "") + values::to_string(*answer);
  }
  return text ? values::Value::string(*text) : values::Value();
}

Told Service::State::ask_overview(const Process& process, Instant now, std::chrono::milliseconds report_age) const {
  boost::json::value nothing{{"health", "healthy"}, {"size", nullptr}, {"problems", boost::json::array()},
                             {"members", boost::json::array()}, {"decisions", boost::json::array()}};
  if (!process.engine->has_function(check::kOverviewHook, 1) || process.engine->ended()) return {std::move(nothing)};
  const auto answer = process.engine->ask(check::kOverviewHook, {contacts(process, now, report_age)});
  std::string problem;
  if (answer) {
    boost::json::value told = values::to_json(*answer);
    if (is_overview(told)) {
      promote_due_notices(told.as_object(), now);
      return {std::move(told), true};
    }
    // Another plan may have a function of that name for itself.
    if (!told.is_object() || !told.get_object().contains("members")) return {std::move(nothing)};
    problem = "the result of its function 'overview' lacks a field or has an invalid health";
  } else {
    problem = answer.error().message;
  }
  log(LogLevel::error, process.declaration.title + ": the plan cannot report the cluster's health: " + problem);
  nothing.at("health") = "unknown";
  nothing.at("problems").as_array().push_back(own_problem("unknown", "the plan cannot report the cluster's health: " + problem, kFixThePlan));
  return {std::move(nothing)};
}

// The worst of what the plan says and why it waits. `ages` has a letter of Hearing for each member.
std::string Service::State::health_of(const Process& process, const Told& told, const std::string& ages) {
  std::string_view health = told.answer.at("health").as_string();
  const auto end = process.engine->ended();
  if (end && end->failed) health = worse(health, "failed");
  if (!process.engine->waiting().empty()) health = worse(health, "blocked");
  if (!told.by_plan && !ages.empty()) health = worse(health, "unknown");
  return std::string(health);
}

// The only way from watchers to the actions of a plan. The plan's function returns undef while its state is up to date.
void Service::State::pass_on_sightings(Process& process, Instant now) {
  if (full || process.engine->ended() || !process.engine->has_function(check::kSummaryHook, 1)) return;
  const auto summary = process.engine->ask(check::kSummaryHook, {contacts(process, now, kReportAge)});
  if (summary && summary->is_undef()) return;
  const engine::Posted token{"watcher_summaries", summary ? *summary : values::Value()};
  const Status usable = summary ? process.engine->accepts(token.queue, token.value) : Status(summary.error());
  if (usable) return step(process, token, now);
  log(LogLevel::error, process.declaration.title + ": the plan cannot summarize what watchers see: " + usable.error().message);
}

// True when something is shown that was not shown before.
bool Service::State::review(Process& process, Instant now, Reviewed& result) {
  const auto all = present_members(process);
  std::string ages;
  for (const auto* conversation : all) ages += Hearing(*conversation, now, kReportAge).letter();
  if (process.view.revision == process.revision && process.view.ages == ages && !process.timeline.behind()) return false;
  pass_on_sightings(process, now);
  Told told = ask_overview(process, now, kReportAge);
  follow_changes(process, told, ages, now);
  boost::json::value& answer = told.answer;
  std::map<std::pair<std::string, std::string>, std::string> reasons;
  for (auto& one : answer.at("problems").as_array()) one.as_object().erase("detail");
  for (auto& one : answer.at("members").as_array()) {
    one.as_object().erase("position");
    one.as_object().erase("replication");
    const auto& run = one.at("run");
    if (run.is_string()) reasons[{one.at("member").at("certname").as_string().c_str(), one.at("member").at("resource").as_string().c_str()}] = run.get_string().c_str();
  }
  const Verdicts verdicts = verdicts_of(answer), former_verdicts = verdicts_of(process.view.answer);
  for (const auto* member : all) {
    Conversation& conversation = conversations.at(member->row().key);
    const auto found = reasons.find({member->row().key.certname, member->row().key.resource});
    const std::string reason = found == reasons.end() ? "" : found->second;
    const bool same_verdicts = verdicts_for(member->row().key, verdicts) == verdicts_for(member->row().key, former_verdicts);
    if (reason == conversation.call.reason && same_verdicts) continue;
    conversation.call = {reason, conversation.call.number + 1};
    result.called.push_back(member->row().key);
  }
  const bool news = answer != process.view.answer || process.timeline.staged();
  if (news) process.shown = revision_after(std::max(process.revision, process.shown));
  process.view = {process.revision, std::move(ages), std::move(answer)};
  return news;
}

Service::Reviewed Service::review(Instant now) {
  State& state = *state_;
  Reviewed result;
  if (state.failure) return result;
  now = state.advance(now);
  for (const auto& [title, process] : state.titles) result.changed = state.review(*process, now, result) || result.changed;
  return result;
}

bool Service::watches() const { return state_->watched; }

// ------------------------------------------------------------------------------------------------ for people

boost::json::value Service::overview(std::string_view title, Instant now, std::chrono::milliseconds report_age) const {
  const Process* process = state_->served(title);
  if (process == nullptr) return nullptr;
  const engine::Engine& engine = *process->engine;
  const Told told = state_->ask_overview(*process, now, report_age);
  const boost::json::value& answer = told.answer;
  Known known;
  std::string ages;
  for (const auto* one : state_->present_members(*process)) {
    ages += Hearing(*one, now, report_age).letter();
    known[{one->row().key.certname, one->row().key.resource}] = one;
  }
  boost::json::array members;
  const boost::json::value of_all = waits(engine);
  boost::json::array troubles = problems(answer, known, now, report_age);
  for (const auto& one : answer.at("members").as_array()) {
    const auto* conversation = who(known, one.at("member"));
    members.push_back(member(conversation, one.as_object(), now, report_age));
    if (conversation != nullptr) known.erase({conversation->row().key.certname, conversation->row().key.resource});
  }
  // A plan that does not name a member has not made it one yet.
  const boost::json::object unnamed = told.by_plan ? boost::json::object{{"health", "unknown"}} : boost::json::object{};
  if (const auto* complete = answer.as_object().if_contains("complete"); complete != nullptr && *complete == true) known.clear();
  for (const auto& [_, conversation] : known) {
    if (is_replaced(conversation->row().key, answer)) continue;
    members.push_back(member(conversation, unnamed, now, report_age));
  }
  std::stable_sort(members.begin(), members.end(), [](const boost::json::value& a, const boost::json::value& b) {
    return a.at("certname").as_string() < b.at("certname").as_string();
  });
  const std::string health = state_->health_of(*process, told, ages);
  if (health == "failed") troubles.push_back(own_problem(health, "the plan has failed", kFixThePlan));
  if (health == "unknown" && troubles.empty()) {
    const bool all_report = !told.by_plan && ages.find_first_of("-o") == std::string::npos;
    troubles.push_back(all_report ? without_overview()
                                  : own_problem(health, "not all members have reported recently", "run 'puppet agent -t' on each"));
  }
  const auto* bootstrapped = answer.as_object().if_contains("bootstrapped");
  const auto* paused = answer.as_object().if_contains("paused");
  boost::json::array all_notices = notices(answer, "notices", now);
  if (const auto refused = state_->refused.find(title); refused != state_->refused.end()) {
    all_notices.push_back({{"code", "declaration_refused"}, {"severity", "warning"}, {"member", nullptr}, {"text", refused->second},
                           {"next", "correct the manifest, and run 'puppet agent -t' on the orchestrator's host"}});
  }
  boost::json::value shown = boost::json::object{
      {"cluster", process->declaration.title}, {"plan", process->declaration.plan}, {"revision", std::max(process->revision, process->shown)},
      {"health", health}, {"state", engine.state_name()}, {"size", answer.at("size")},
      {"problems", std::move(troubles)}, {"waits", of_all}, {"members", std::move(members)}, {"decisions", answer.at("decisions")},
      {"notices", std::move(all_notices)}, {"accepted", notices(answer, "accepted", now)},
      {"backups", named_rows(answer, "backups", "running", boost::json::kind::array)},
      {"replicas", named_rows(answer, "replicas", "ready", boost::json::kind::bool_)},
      {"paused", paused != nullptr && *paused == true},
      {"bootstrapped", bootstrapped != nullptr && *bootstrapped == true}};
  classify_entries(shown.as_object(), answer.as_object());
  auto step = first_step(shown.as_object());
  shown.as_object()["step"] = std::move(step);
  redact(shown);
  return shown;
}

boost::json::value Service::overview(Instant now, std::chrono::milliseconds report_age) const {
  boost::json::array clusters;
  for (const auto& title : titles()) clusters.push_back(overview(title, now, report_age));
  return boost::json::object{{"revision", revision()}, {"now_ms", milliseconds(now)}, {"clusters", std::move(clusters)}};
}

std::uint64_t Service::revision() const {
  std::uint64_t highest = 0;
  for (const auto& [title, process] : state_->titles) highest = std::max({highest, process->revision, process->shown});
  return highest;
}

}  // namespace plan::orchestrator
