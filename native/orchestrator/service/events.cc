// What people are told of a cluster afterwards: changes of what is shown of it, and the inputs of operators.
#include "orchestrator/planned.h"
#include "orchestrator/service/service_state.h"

namespace plan::orchestrator {

namespace {

constexpr const char *kMember = "member", *kRun = "run", *kPlanned = "planned", *kHealth = "health", *kPlanState = "state";   // aspects
constexpr const char *kJoined = "has joined", *kGone = "is no longer a member";
// Members speak again after a start of the daemon; until then most of them would be said to be unknown.
constexpr std::chrono::seconds kUntilHeard{60};

using Subject = Timeline::Subject;

Subject member_of(const boost::json::value& process, const char* aspect) {
  return {process.at("certname").as_string().c_str(), process.at("resource").as_string().c_str(), aspect};
}

// In the words of the plan.
std::map<Subject, std::string> problems_of_members(const boost::json::value& answer) {
  std::map<Subject, std::string> problems;
  for (const auto& problem : answer.at("problems").as_array()) {
    if (problem.at("member").is_object()) problems.emplace(member_of(problem.at("member"), kMember), problem.at("text").as_string());
  }
  return problems;
}

// The overview does not show whether the work was finished or cancelled.
void follow_planned_work(Timeline& timeline, const boost::json::value& member, Instant now) {
  constexpr std::string_view kHas = "has a planned ";
  const Subject subject = member_of(member.at("member"), kPlanned);
  const std::string_view task = planned_task(member);
  if (!task.empty()) return timeline.follow(subject, std::string(kHas).append(task), now);
  const auto known = timeline.known().find(subject);
  if (known == timeline.known().end()) return;
  const std::string last = known->second.is;
  timeline.follow(subject, last.starts_with(kHas) ? "no longer " + last : last, now);
}

// Sentences of the plan, by topic. The first one on a topic may be old news, so only changes become entries.
void follow_milestones(Timeline& timeline, const boost::json::value& member, Instant now) {
  const auto* all = member.as_object().if_contains("milestones");
  if (all == nullptr || !all->is_object()) return;
  for (const auto& [topic, text] : all->get_object()) {
    if (!text.is_string()) continue;
    const Subject subject = member_of(member.at("member"), ("milestone " + std::string(topic)).c_str());
    if (timeline.known().contains(subject)) timeline.follow(subject, text.get_string().c_str(), now);
    else timeline.assume(subject, text.get_string().c_str());
  }
}

std::string reasons(const engine::Engine& engine) {
  std::string text;
  for (const auto& one : engine.waiting()) text += (text.empty() ? "" : "; ") + one.text();
  return text;
}

std::string health_entry(const std::string& health, const engine::Engine& engine) {
  if (health == "blocked") return "The cluster is blocked: it waits for " + reasons(engine);
  if (health == "maintenance") return "The cluster is healthy, apart from members in maintenance";
  if (health == "stopped") return "The cluster is stopped on purpose";
  return "The cluster is " + health;
}

}  // namespace

void Service::State::follow_members(Process& process, const boost::json::value& answer, Instant now) {
  Timeline& timeline = process.timeline;
  const auto problems = problems_of_members(answer);
  std::set<Subject> present;
  for (const auto& one : answer.at("members").as_array()) {
    const Subject subject = member_of(one.at("member"), kMember);
    present.insert(subject);
    const auto known = timeline.known().find(subject);
    const bool is_new = known == timeline.known().end() || known->second.is == kGone;
    if (is_new && process.followed) timeline.follow(subject, kJoined, now);
    if (is_new && !process.followed) timeline.assume(subject, kJoined);
    follow_planned_work(timeline, one, now);
    follow_milestones(timeline, one, now);
    const auto found = conversations.find({process.declaration.resource, subject.certname, subject.resource});
    const bool heard = found != conversations.end() && (found->second.note || found->second.sighting);
    const auto problem = problems.find(subject);
    const auto& state = one.at("state");
    if (heard && problem != problems.end()) {
      timeline.follow(subject, problem->second, now);
    } else if (heard && state.is_string()) {
      timeline.follow(subject, "is " + std::string(state.get_string()), now);
    }
    const auto& run = one.at("run");
    timeline.follow(member_of(one.at("member"), kRun),
                    run.is_string() ? "is asked to run its agent, because " + std::string(run.get_string()) : "", now, {{"topic", kRun}});
  }
  std::vector<Subject> missing;
  for (const auto& [subject, _] : timeline.known()) {
    if (subject.aspect == kMember && !present.contains(subject)) missing.push_back(subject);
  }
  for (const auto& subject : missing) {
    timeline.follow(subject, kGone, now);
    timeline.follow({subject.certname, subject.resource, kPlanned}, "", now);
  }
}

void Service::State::follow_changes(Process& process, const Told& told, const std::string& ages, Instant now) {
  Timeline& timeline = process.timeline;
  if (told.by_plan) follow_members(process, told.answer, now);
  const std::string state = process.engine->state_name();
  if (!state.empty()) timeline.follow({"", "", kPlanState}, "The state of the cluster is '" + state + "'", now, {{"topic", kPlanState}, {"value", state}});
  const std::string health = health_of(process, told, ages);
  const bool early = ages.find('-') != std::string::npos && (health == "unknown" || now < process.woken + kUntilHeard);
  // Every recovery passes through these two, which would send an operator looking for a fault.
  const auto follow = health == "blocked" || health == "unknown" ? &Timeline::follow_if_lasting : &Timeline::follow;
  if (!early) (timeline.*follow)({"", "", kHealth}, health_entry(health, *process.engine), now, {{"topic", kHealth}, {"value", health}});
  process.followed = true;
  if (timeline.staged()) tell(process);
}

void Service::State::tell(Process& process) {
  urgent = true;
  eventful.insert(&process);
}

boost::json::value Service::timeline(std::string_view title) const {
  const Process* process = state_->served(title);
  if (process == nullptr) return nullptr;
  return boost::json::object{{"cluster", title}, {"events", process->timeline.describe()}};
}

}  // namespace plan::orchestrator
