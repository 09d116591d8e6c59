#include "watch/watcher.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <mutex>
#include <random>
#include <thread>

#include "base/files.h"
#include "watch/observer.h"
#include "watch/runs/pacing.h"
#include "watch/runs/puppet_agent.h"
#include "watch/runs/run_conditions.h"
#include "watch/system/alarm.h"
#include "watch/system/log.h"
#include "watch/teller.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kPeriod{1000};   // of looks
constexpr std::chrono::milliseconds kLeastPause{50};   // however much happens
constexpr std::chrono::seconds kReplyAge{15};          // an orchestrator that went silent asks for nothing any more
constexpr std::chrono::seconds kHealthAge{11};         // two held calls
constexpr std::chrono::seconds kUntilFirstRun{2};      // for the orchestrator to hear all that boot, and to ask for a run
constexpr std::chrono::seconds kDaemonDelay{15};       // at most, if that run has begun

std::function<double()> chance() {
  return [random = std::mt19937(std::random_device{}())]() mutable {
    return std::uniform_real_distribution<double>()(random);
  };
}

// The other member may have failed since the orchestrator last answered, and this one must then take the clients.
Verdicts current_verdicts(const std::optional<Told>& last) {
  constexpr std::chrono::seconds kMaxAge{15};
  if (!last) return {};
  Verdicts all = last->reply.verdicts;
  if (std::chrono::steady_clock::now() > last->asked + kMaxAge) all.erase("better_member_serves");
  return all;
}

}  // namespace

struct Watcher::State {
  using Clock = Watcher::Clock;
  State(Card given, const std::string& name, const WatcherSettings& settings)
      : card(std::move(given)), runs_file(settings.runs + "/" + name + ".runs"), agent_runs(settings.agent_runs),
        status_file(settings.runs + "/" + name + ".status"), health_port(settings.health_port), writer(settings.writer),
        duties(settings.duties), observer(card, settings.released, settings.components, settings.status, settings.probe),
        pacing(card.agent.interval, chance()), conditions(settings.unreachable),
        teller(card, [this] { alarm.ring(); }) {}

  const Card card;
  const std::string runs_file;
  const bool agent_runs;
  const std::string status_file;
  const std::function<std::string(const Seen&)> health_port;
  const std::function<WriterReport(const Seen&)> writer;
  const std::function<DutyReport(const Seen&)> duties;
  const Alarm alarm;
  const Clock::time_point created = Clock::now();
  std::atomic<bool> stopping = false;
  std::atomic<bool> own_run = false;   // one that this watcher started is under way

  mutable std::mutex mutex;   // guards the next three
  std::optional<Seen> seen;
  Clock::time_point seen_at{};
  Clock::time_point looked = Clock::now();

  // The thread's
  Observer observer;
  Pacing pacing;
  RunConditions conditions;
  Teller teller;
  AgentState agent = AgentState::idle;
  Clock::time_point agent_changed{};
  bool counted = false;       // the run that is under way, for pacing
  Topic blind, idle, unwritten;
  std::thread thread;

  void run();
  void look();
  void publish(const Seen& found);
  void note_agent(AgentState now);
  Clock::time_point start_agent_when_due();
  void count_run(const std::string& reason, Clock::time_point now);
  void start_agent(const std::string& reason, Clock::time_point now);
  void restore();
  void save() const;
};

Watcher::Watcher(Card card, const std::string& name, const WatcherSettings& settings)
    : state_(std::make_unique<State>(std::move(card), name, settings)) {
  state_->look();   // a health check is answered from the first moment on
  state_->thread = std::thread([state = state_.get()] { state->run(); });
}

Watcher::~Watcher() {
  state_->stopping = true;
  state_->alarm.ring();
  state_->thread.join();
}

std::optional<Seen> Watcher::seen(std::chrono::milliseconds max_age) const {
  const std::lock_guard lock(state_->mutex);
  if (Clock::now() > state_->seen_at + max_age) return std::nullopt;
  return state_->seen;
}

bool Watcher::alive(std::chrono::milliseconds within) const {
  const std::lock_guard lock(state_->mutex);
  return Clock::now() <= state_->looked + within;
}

bool Watcher::delays_daemon() const {
  const Agent& agent = state_->card.agent;
  const bool unlocked = agent_state(agent) == AgentState::idle;
  const auto age = Clock::now() - state_->created;
  if (state_->own_run) return age < kDaemonDelay && (unlocked || agent.daemon_can_wait);
  return state_->agent_runs && unlocked && age < kUntilFirstRun;
}

void Watcher::State::run() {
  restore();
  while (!stopping) {
    const auto begin = Clock::now();
    alarm.quiet();
    look();
    const auto due = agent_runs ? start_agent_when_due() : Clock::time_point::max();
    const auto next = std::max(std::min(due, begin + kPeriod) - Clock::now(), Clock::duration());
    observer.wait(std::chrono::ceil<std::chrono::milliseconds>(next), alarm.descriptor());
    if (!stopping) std::this_thread::sleep_until(begin + kLeastPause);
  }
}

void Watcher::State::look() {
  auto found = observer.look(current_verdicts(teller.told()));
  if (found) {
    found->agent_runs = agent_runs;
    if (writer) found->writer = writer(*found);
    if (duties) found->duties = duties(*found);
    if (health_port) found->health_port = health_port(*found);
    publish(*found);
  }
  const std::lock_guard lock(mutex);
  looked = Clock::now();
  if (!found) {
    seen.reset();
    blind.say(Level::warning, "the state of " + card.service + " is not known: ", found.error());
    return;
  }
  if (blind.over()) say(Level::info, "the state of " + card.service + " is known again");
  note_agent(found->agent);
  conditions.observe(*found);
  teller.tell(*found);
  seen = *found;
  seen_at = looked;
}

// Written after each poll: the age of the file shows whether it is current.
void Watcher::State::publish(const Seen& found) {
  const auto told = teller.told();
  const bool fresh = told && Clock::now() <= told->asked + kHealthAge;
  const std::string local_status = write_local_status(card.cluster, fresh ? told->reply.health : "", found);
  if (write_atomically(status_file, local_status, {.sync = Sync::none})) unwritten.over();
  else unwritten.say(Level::warning, "cannot write " + status_file);
}

void Watcher::State::note_agent(AgentState now) {
  if (now == agent) return;
  if (agent == AgentState::running) {
    pacing.ended(Clock::now());
    conditions.run_ended();
    own_run = false;
    counted = false;
  }
  agent = now;
  agent_changed = Clock::now();
}

// Returns when a run is due that must still wait. What was answered before the last run ended may have been done by it.
Watcher::Clock::time_point Watcher::State::start_agent_when_due() {
  const auto told = teller.told();
  const auto now = Clock::now();
  const bool silent = !told || now > told->asked + kReplyAge;
  if (silent || !told->reply.run) {
    // A server that was started and may yet fail again is not mended.
    if (!silent && seen && serves(*seen)) pacing.helped();
    else pacing.satisfied();
    idle.over();
    return Clock::time_point::max();
  }
  const std::string& reason = *told->reply.run;
  if (agent == AgentState::disabled) {
    idle.say(Level::warning,
             "an agent run is needed, but Puppet is disabled here ('puppet agent --enable' enables it): " + reason);
  }
  if (agent == AgentState::running) count_run(reason, now);
  if (agent != AgentState::idle || told->asked < agent_changed) return Clock::time_point::max();
  if (!has_catalog(card.agent)) {
    idle.say(Level::warning, "an agent run is needed, but no regular run has approved a catalog for it "
                             "('puppet agent -t' shows why): " + reason);
    return Clock::time_point::max();
  }
  const auto due = pacing.next(reason + conditions.fingerprint(), now);
  if (due > now + kPeriod) {
    conditions.probe();
    idle.say(Level::info, "an agent run is needed, but is delayed because of recent runs ('puppet agent -t' starts one now): " + reason);
  }
  if (now >= due) start_agent(reason, now);
  return now >= due ? Clock::time_point::max() : due;
}

// Whoever started it. Written down at once: a crash of this program must not make it forget.
void Watcher::State::count_run(const std::string& reason, Clock::time_point now) {
  if (std::exchange(counted, true)) return;
  pacing.began(reason + conditions.fingerprint(), now);
  save();
}

void Watcher::State::start_agent(const std::string& reason, Clock::time_point now) {
  count_run(reason, now);
  if (const auto started = observer.start_agent(); !started) {
    say(Level::error, "cannot start an agent run: " + text_of(started.error()));
    counted = false;
    return;
  }
  say(Level::info, "an agent run begins, because the orchestrator asks for it: " + reason);
  note_agent(AgentState::running);
  own_run = true;
  idle.over();
}

void Watcher::State::restore() {
  pacing.restore(read_file(runs_file).value_or(""), Clock::now());
}

void Watcher::State::save() const {
  if (!write_atomically(runs_file, pacing.snapshot(), {.sync = Sync::none})) say(Level::warning, "cannot write " + runs_file);
}

}  // namespace plan::watch
