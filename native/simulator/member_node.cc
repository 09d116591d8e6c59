#include "simulator/member_node.h"

#include <algorithm>

#include "base/assert.h"
#include "simulator/fake_admissions.h"

namespace plan::simulator {
namespace {

using values::HashBuilder;
using values::Value;

constexpr seconds kWait{120};
constexpr seconds kWatch{60};            // where the plan does not say otherwise

std::string text_of(const Value& parameters, std::string_view name) {
  const auto* value = parameters.is(values::Kind::hash) ? parameters.as_hash().find(name) : nullptr;
  return value == nullptr ? std::string() : values::to_string(*value);
}

// L3: whom it waits for, what is at risk, and the next step.
bool tells_how_to_go_on(const engine::Waiting& waiting) {
  const auto told = [&waiting](const char* key) { return !text_of(waiting.reason, key).empty(); };
  return told("for") && told("risk") && told("next");
}

std::vector<std::string> texts_of(const Value& parameters, std::string_view name) {
  std::vector<std::string> texts;
  for (const Value& text : parameters.as_hash().find(name)->as_array()) texts.push_back(values::to_string(text));
  return texts;
}

std::uint64_t compiled_us(Instant now) {
  return static_cast<std::uint64_t>(std::chrono::microseconds(now.time_since_epoch()).count());
}

}  // namespace

MemberNode::MemberNode(World& world, Link& network, FakeGalera& galera, std::shared_ptr<const engine::Program> program,
                       std::size_t index, Host host)
    : world_(world),
      network_(network),
      galera_(galera),
      program_(std::move(program)),
      index_(index),
      name_("db" + std::to_string(index + 1)),
      domain_(std::move(host.domain)),
      title_(std::move(host.title)),
      certificate_(std::move(host.certificate)),
      refreshes_(host.refreshes),
      disk_(std::move(host.state)),
      acted_(disk_.has_value()) {}

template <class F>
auto MemberNode::of_this_run(F&& body) {
  return [this, run = run_, body = std::forward<F>(body)](auto&&... arguments) {
    if (run == run_) body(std::forward<decltype(arguments)>(arguments)...);
  };
}

agent::SessionSetup MemberNode::setup() {
  agent::SessionSetup setup;
  setup.process.plan = "galera::host";
  setup.process.identity = {certname(), "Galera::Host[" + title_ + "]"};
  setup.process.title = title_;
  HashBuilder parameters;
  parameters.set("cluster", Value::string("cluster_1"));
  parameters.set("host", Value::string(certname()));
  parameters.set("address", Value::string(FakeGalera::address(index_)));
  if (manifest.misspelt) {
    const auto section = HashBuilder().set("max_conections", Value::integer(300)).build();
    parameters.set("override_options", HashBuilder().set("mysqld", section).build());
  } else if (manifest.override_options.is(values::Kind::hash)) {
    parameters.set("override_options", manifest.override_options);
  }
  if (manifest.mariabackup) parameters.set("wsrep_sst_method", Value::string("mariabackup"));
  setup.process.parameters = parameters.build();
  if (!certificate_.empty()) setup.process.trusted = HashBuilder().set("certificate", Value::string(certificate_)).build();
  setup.program = program_;
  setup.cluster = "cluster_1";
  setup.admission = FakeAdmissions::write(setup.process.identity, setup.cluster, compiled_us(world_.now()));
  setup.random = [this] { return world_.random(); };
  return setup;
}

// ---------------------------------------------------------------------------------------------- the run

void MemberNode::run_agent() {
  if (!up_ || in_run()) return;
  ++run_;
  ++runs_;
  note("agent run");
  if (!manifest.present && !disk_) {                 // it has left, and the plan does not run any more
    galera_.stop(index_);
    galera_.hold(index_);
    settled_ = true;
    changes_ = 0;
    waiting_.clear();
    reasons_.clear();
    failures_.clear();
    return;
  }
  auto opened = agent::Session::open(setup(), disk_ ? std::optional<std::string_view>(*disk_) : std::nullopt, world_.now());
  if (!opened) throw Bug(opened.error().message);
  session_ = std::move(*opened);
  waiting_phase_ = applying_ = false;
  changes_of_run_ = 0;
  failures_of_run_.clear();
  timer_.reset();
  if (!manifest.present) session_->leaving();
  session_->start(world_.now());
  pump();
  install();
}

void MemberNode::install() {
  const auto snapshot = manifest.present ? manifest.snapshot : FakeGalera::Snapshot::none;
  if (galera_.installed(index_, snapshot)) {
    world_.after(world_.between(milliseconds(500), seconds(2)), of_this_run([this] { install_done(true); }));
    return;
  }
  world_.after(world_.between(seconds(1), seconds(8)), of_this_run([this, snapshot] {
    const bool complete = galera_.install(index_, snapshot);
    if (!complete) failures_of_run_.push_back("Db_snapshot_install[shop]: the snapshot cannot be loaded");
    ++changes_of_run_;
    install_done(complete);
  }));
}

// The rest of the catalog: the service is stopped unless the plan took it over, the event is posted if it is wanted,
// what the plan put in place earlier is put there again.
void MemberNode::install_done(bool complete) {
  const bool taken_over = acted_ || galera_.in_service(index_);
  if (complete && (!taken_over || !manifest.present) && galera_.running(index_)) galera_.stop(index_);
  if (!manifest.present) galera_.hold(index_);
  if (complete && session_->wants_event("install_complete")) {
    session_->event("install_complete", {}, "Event[install_complete]", world_.now());
    ++changes_of_run_;
  }
  if (complete && refreshes_ && world_.chance(10)) {
    note("the service is refreshed");
    session_->event("service_refreshed", {}, "Event[service_refreshed]", world_.now());
    ++changes_of_run_;
  }
  for (const auto& desired : session_->report(world_.now()).desired) {
    const auto& resource = desired.as_resource();
    if (resource.type == "File" && galera_.configure(index_, text_of(resource.parameters, "content"))) ++changes_of_run_;
  }
  engine::CatalogDone done;
  done.run = run_name();
  session_->catalog_done(std::move(done), world_.now());
  waiting_phase_ = true;
  deadline_ = world_.now() + kWait;
  world_.after(kWait, of_this_run([this] { pump(); }));
  pump();
}

// Only the time spent waiting counts, not the time that the plan's resources take.
void MemberNode::wait() {
  if (applying_) return;
  if (const auto batch = session_->next_batch()) {
    applying_ = true;
    began_to_apply_ = world_.now();
    acted_ = true;
    apply(*batch, 0, {});
  } else if (session_->ended()) {
    end_run("ended");
  } else if (session_->settled(world_.now())) {
    end_run("settled");
  } else if (world_.now() >= deadline_) {
    end_run("time is over");
  }
}

void MemberNode::end_run(const std::string& why) {
  const auto report = session_->report(world_.now());
  settled_ = report.settled;
  waiting_.clear();
  reasons_ = report.waiting;
  failures_ = failures_of_run_;
  for (const auto& waiting : report.waiting) {
    waiting_ += waiting.action + ": " + waiting.text() + "; ";
    if (!tells_how_to_go_on(waiting)) world_.wrong(name_, "L3: waits without a word of risk or what to do: " + waiting.text());
  }
  for (const auto& letter : report.dead_letters) {
    world_.wrong(name_, "dead letter in " + letter.action + ": " + letter.message);
  }
  for (const auto& warning : report.warnings) world_.wrong(name_, warning);
  note("run ends: " + why + (waiting_.empty() ? "" : ", waiting for " + waiting_));
  changes_ = changes_of_run_;
  session_->end_run(world_.now());
  if (const auto last = session_->to_persist()) disk_ = last->text;
  if (session_->finished()) {
    disk_.reset();
    acted_ = false;
  }
  session_.reset();
  writing_.reset();
  ++run_;
}

void MemberNode::kill_agent() {
  // A write that was under way may have taken place or not.
  if (writing_ && world_.chance(50)) disk_ = *writing_;
  writing_.reset();
  session_.reset();
  ++run_;
}

void MemberNode::crash(std::optional<milliseconds> off) {
  if (!up_) return;
  galera_.crash(index_);
  up_ = false;
  kill_agent();
  const milliseconds longest = world_.chance(80) ? seconds(30) : seconds(300);
  const milliseconds usual = world_.between(milliseconds(500), longest);
  world_.after(off.value_or(usual), [this] { power_on(); });
}

void MemberNode::lose_machine() {
  gone_ = true;
  crash();
}

void MemberNode::power_on() {
  if (up_ || gone_) return;
  up_ = true;
  note("boots");
  galera_.boot(index_);
  world_.after(world_.between(seconds(1), seconds(20)), [this] { run_agent(); });
}

void MemberNode::back_up() {
  galera_.back_up(index_);
  disk_copy_ = disk_;
}

bool MemberNode::set_back(bool machine) {
  if (in_run() || !galera_.set_back(index_, machine)) return false;
  if (machine) {
    world_.expect("refused: sequence_gap");
    world_.expect("refused: stale_incarnation");
    world_.expect("refused: conflict");              // another message with a number that was used before
    world_.expect("starts over");
    world_.expect("state set aside");
    world_.expect("received unexpected results");
    disk_ = disk_copy_;
    acted_ = disk_.has_value();
  }
  return true;
}

void MemberNode::lose_disk() {
  disk_.reset();
  acted_ = false;
  galera_.lose_disk(index_);
}

void MemberNode::reboot() {
  if (!up_) return;
  galera_.stop(index_);
  crash();
}

// ---------------------------------------------------------------------------------------------- the runner's part

void MemberNode::pump() {
  session_->tick(world_.now());
  if (const auto aside = session_->take_set_aside()) {
    world_.wrong(name_, "state set aside: " + aside->reason.message);
    failures_of_run_.clear();                        // the process started over, and knows of none
  }
  persist();
  while (const auto exchange = session_->next_exchange(world_.now())) call(*exchange);
  if (waiting_phase_) wait();
  if (session_) set_timer();
}

void MemberNode::persist() {
  if (writing_) return;
  auto state = session_->to_persist();
  if (!state) return;
  writing_ = state->text;
  world_.after(world_.between(milliseconds(1), milliseconds(15)), of_this_run([this, version = state->version] {
    disk_ = *std::exchange(writing_, std::nullopt);
    session_->persisted(version);
    pump();
  }));
}

void MemberNode::call(const agent::Exchange& exchange) {
  network_.call({certname(), "Galera::Host[" + title_ + "]"}, exchange,
                of_this_run([this, id = exchange.id](const std::optional<agent::Answer>& answer) {
                  if (answer) {
                    session_->answered(id, *answer, world_.now());
                  } else {
                    session_->failed(id, {"transport.broken", "the connection broke", ""}, world_.now());
                  }
                  pump();
                }));
}

void MemberNode::set_timer() {
  const auto wakeup = session_->next_wakeup(world_.now());
  if (!wakeup || (timer_ && *timer_ <= *wakeup && *timer_ > world_.now())) return;
  timer_ = wakeup;
  world_.after(std::max<milliseconds>(*wakeup - world_.now(), milliseconds(1)), of_this_run([this] { pump(); }));
}

// ---------------------------------------------------------------------------------------------- resources

void MemberNode::apply(const agent::Batch& batch, std::size_t next, std::vector<engine::ResourceResult> results) {
  if (next == batch.resources.size()) {
    applying_ = false;
    deadline_ += world_.now() - began_to_apply_;
    world_.after(std::max(deadline_ - world_.now(), milliseconds(0)), of_this_run([this] { pump(); }));
    session_->synced(batch.id, std::move(results), world_.now());
    pump();
    return;
  }
  const auto& resource = batch.resources[next].as_resource();
  const std::string reference = resource.reference();
  note("applies " + reference);
  world_.after(world_.between(milliseconds(10), milliseconds(80)), of_this_run([=, this] {
    apply_one(batch.resources[next].as_resource(), of_this_run([=, this](const Value& data, bool changed, const std::string& failure) {
      auto all = results;
      engine::ResourceResult result;
      result.reference = reference;
      result.changed = changed;
      if (!failure.empty()) {
        result.failed = true;
        result.messages = {failure};
        const std::string told = reference + ": " + failure;
        // Nothing was mended meanwhile.
        if (std::find(failures_of_run_.begin(), failures_of_run_.end(), told) != failures_of_run_.end()) {
          world_.wrong(name_, "fails once more in the same run: " + told);
        }
        failures_of_run_.push_back(told);
      }
      result.data = data;
      all.push_back(std::move(result));
      if (changed) ++changes_of_run_;
      apply(batch, next + 1, std::move(all));
    }));
  }));
}

void MemberNode::apply_one(const values::ResourceObject& resource, FakeGalera::Done done) {
  if (resource.type == "File") {
    const std::string content = text_of(resource.parameters, "content");     // none: the file stays as it is
    done({}, !content.empty() && galera_.configure(index_, content), "");
  } else if (resource.type == "Galera_settings") {
    // No setting is dynamic. The check finds the misspelt one on every second member; on the others only a start does.
    const std::string content = values::to_string(resource.parameters.as_hash().find("content")->as_sensitive());
    const bool refused = index_ % 2 == 1 && content.find("max_conections") != std::string::npos;
    done(HashBuilder().set("has_file", Value::boolean(galera_.is_configured(index_))).build(), false,
         refused ? "mariadbd does not accept max_conections" : "");
  } else if (resource.type == "Galera_refusal") {
    done({}, false, text_of(resource.parameters, "reasons"));
  } else if (resource.type == "Galera_observe") {
    const bool held = text_of(resource.parameters, "hold") == "true" && galera_.hold(index_);
    done(galera_.observe(index_, run_name()), held, "");
  } else if (resource.type == "Galera_bootstrap") {
    galera_.bootstrap(index_,
                      {text_of(resource.parameters, "grant"), text_of(resource.parameters, "boot_id"),
                       text_of(resource.parameters, "nonce"), text_of(resource.parameters, "nonce") == run_name(),
                       text_of(resource.parameters, "new_history") == "true", text_of(resource.parameters, "restart") == "true",
                       texts_of(resource.parameters, "peers")},
                      std::move(done));
  } else if (resource.type == "Galera_certificate") {
    const auto* const given = resource.parameters.as_hash().find("keys");
    keys_ = given == nullptr ? Value() : *given;
    done({}, false, "");
  } else if (resource.type == "Galera_sst_secret") {
    done(HashBuilder().set("account", Value::string(text_of(resource.parameters, "account"))).build(), false, "");
  } else if (resource.type == "Galera_job") {        // of a released state; it has ended
    done({}, false, "");
  } else if (resource.type == "Galera_member") {
    const auto* const watch = resource.parameters.as_hash().find("watch");
    galera_.join(index_, text_of(resource.parameters, "restart") == "true",
                 text_of(resource.parameters, "full_transfer") == "true",
                 watch == nullptr ? kWatch : seconds(watch->as_integer()), std::move(done));
  } else if (resource.type == "Galera_drain") {
    drain(resource.parameters, std::move(done));
  } else if (resource.type == "Galera_stop" || resource.type == "Galera_reboot") {
    stop(resource, done);
  } else {
    throw Bug("the simulator knows no resource type " + resource.type);
  }
}

std::optional<std::string> MemberNode::why_not_now(const Value& parameters) const {
  const std::string run = text_of(parameters, "run");
  if (!run.empty() && run != run_name()) return "";
  std::string obstacle = stop_obstacle(galera_.state(index_), std::stoul(text_of(parameters, "members")));
  return obstacle.empty() ? std::nullopt : std::optional(std::move(obstacle));
}

void MemberNode::drain(const Value& parameters, FakeGalera::Done done) {
  if (text_of(parameters, "ensure") == "serving") {
    galera_.set_drained(index_, false);
    return done(drain_result(galera_.state(index_), false, ""), true, "");
  }
  if (const auto reason = why_not_now(parameters)) return done(drain_result(galera_.state(index_), false, *reason), false, "");
  galera_.set_drained(index_, true);
  world_.after(world_.between(milliseconds(100), seconds(20)), of_this_run([this, parameters, done = std::move(done)] {
    const auto reason = why_not_now(parameters);     // an obstacle may have come up while the clients left
    done(drain_result(galera_.state(index_), !reason, reason.value_or("")), true, "");
  }));
}

// The machine of a reboot goes down a moment later, before or after the plan has recorded the result.
void MemberNode::stop(const values::ResourceObject& resource, const FakeGalera::Done& done) {
  if (const auto reason = why_not_now(resource.parameters)) return done(stop_result(*reason), false, "");
  if (resource.type == "Galera_reboot") {
    world_.after(world_.between(milliseconds(0), world_.chance(50) ? milliseconds(10) : seconds(3)), [this] { reboot(); });
  } else {
    galera_.stop(index_);
    galera_.hold(index_);
  }
  done(stop_result(""), true, "");
}

}  // namespace plan::simulator
