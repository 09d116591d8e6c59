#include "watch/teller.h"

#include <algorithm>
#include <array>
#include <condition_variable>
#include <map>
#include <mutex>
#include <random>
#include <thread>

#include "protocol/exchange.h"
#include "transport/failover_client.h"
#include "transport/file_stamp.h"
#include "watch/system/log.h"

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr milliseconds kHold{4500};          // the orchestrator expects a word every five seconds
constexpr milliseconds kAnswerTime{10'000};  // beyond that
constexpr milliseconds kFirstPause{1000};    // after a failure; it doubles
constexpr milliseconds kLongestPause{60'000};
constexpr std::size_t kMaxCalls = 2;         // under way: the newer one ends the older
constexpr milliseconds kSeenAge{10'000};     // what is older is no longer told
constexpr milliseconds kTlsCheck{2000};      // how often the certificate files are checked for changes

using TlsStamps = std::array<std::optional<transport::FileStamp>, 4>;
TlsStamps stamps_of(const transport::TlsSettings& tls) {
  using transport::stamp_of;
  return {stamp_of(tls.certificate), stamp_of(tls.private_key), stamp_of(tls.ca), stamp_of(tls.crl)};
}

struct Call {
  std::uint64_t change = 0;                  // of what is seen
  std::string known;
  Clock::time_point began;
};

Error refusal_of(const transport::Response& response) {
  const auto read = protocol::read_error(response.body);
  if (!read) return {"http", "the orchestrator answered with status " + std::to_string(response.status)};
  return {read->code, "the orchestrator refused the report: " + read->message, read->help};
}

}  // namespace

struct Teller::State {
  const Card card;
  const std::function<void()> answered;

  mutable std::mutex mutex = {};                  // guards all below but what only the thread uses
  std::condition_variable changed = {};
  bool stopping = false;
  std::optional<Seen> seen = {};
  Clock::time_point seen_at{};
  std::uint64_t change = 0;
  std::optional<Told> told = {};
  std::unique_ptr<transport::FailoverClient> client = {};   // replaced under the lock; used without it by the thread

  // Only the thread's
  std::map<std::uint64_t, Call> calls = {};
  std::uint64_t last_call = 0;
  std::uint64_t sent = 0;                    // the last change that was sent
  int failures = 0;
  Clock::time_point not_before{};            // after a failure
  Clock::time_point next_word{};             // without a change
  std::mt19937 random{std::random_device{}()};
  Topic trouble = {};
  Topic record_trouble = {};
  std::string active_url = card.orchestrator;
  Topic way_out = {};
  TlsStamps tls_stamps = stamps_of(card.tls);
  std::thread thread = {};

  void run();
  void step(std::unique_lock<std::mutex>& lock);
  [[nodiscard]] Clock::time_point next_call() const;
  Status replace_client();
  void follow_certificates();
  void log_failover();
  Status begin_call(Clock::time_point now);
  void finish(const transport::Completion& done);
  void take(const Call& call, const transport::Response& response);
  void fail(const Error& error, std::optional<milliseconds> wish);
  void wake();
};

Teller::Teller(const Card& card, std::function<void()> answered)
    : state_(new State{.card = card, .answered = std::move(answered)}) {
  state_->thread = std::thread([state = state_.get()] { state->run(); });
}

Teller::~Teller() {
  {
    const std::lock_guard lock(state_->mutex);
    state_->stopping = true;
    state_->wake();
  }
  state_->thread.join();
}

void Teller::tell(const Seen& seen) {
  const std::lock_guard lock(state_->mutex);
  const auto now = Clock::now();
  const bool news = !state_->seen || now > state_->seen_at + kSeenAge || differs(*state_->seen, seen);
  state_->seen = seen;
  state_->seen_at = now;
  if (!news) return;
  ++state_->change;
  state_->wake();
}

std::optional<Told> Teller::told() const {
  const std::lock_guard lock(state_->mutex);
  return state_->told;
}

// Under the lock.
void Teller::State::wake() {
  if (client) client->wakeup();
  changed.notify_all();
}

void Teller::State::run() {
  std::unique_lock lock(mutex);
  while (!stopping) step(lock);
}

// Under the lock, but while it waits.
void Teller::State::step(std::unique_lock<std::mutex>& lock) {
  follow_certificates();
  const auto now = Clock::now();
  if (next_call() <= now) {
    if (const auto begun = begin_call(now); !begun) fail(begun.error(), std::nullopt);
  }
  const auto time = std::clamp(std::chrono::ceil<milliseconds>(next_call() - now), milliseconds(0), kTlsCheck);
  if (!client) {
    changed.wait_for(lock, time);
    return;
  }
  lock.unlock();
  const auto done = client->perform(time);
  lock.lock();
  log_failover();
  for (const auto& one : done) finish(one);
}

void Teller::State::log_failover() {
  if (const auto& error = client->unrecorded_store()) record_trouble.say(Level::warning, "", *error);
  const auto url = client->active_url();
  if (!url || *url == active_url) return;
  active_url = *url;
  say(Level::info, "the active orchestrator is now " + active_url);
}

// Never, as long as there is nothing new to tell and a call is under way.
Clock::time_point Teller::State::next_call() const {
  constexpr auto kNever = Clock::time_point::max();
  if (!seen || Clock::now() > seen_at + kSeenAge) return kNever;
  if (sent != change) return not_before;
  return calls.empty() ? std::max(not_before, next_word) : kNever;
}

// After an error, the previous client and its calls stay.
Status Teller::State::replace_client() {
  auto made = transport::FailoverClient::create({.base_url = card.orchestrator, .tls = card.tls, .proxy = card.proxy},
                                                card.failover);
  if (!made) return made.error();
  calls.clear();
  client = std::move(*made);
  return Done{};
}

// New files are used at once, even during a pause: they may be what the failed calls lacked.
void Teller::State::follow_certificates() {
  const TlsStamps stamps = stamps_of(card.tls);
  if (stamps == tls_stamps) return;
  tls_stamps = stamps;
  if (const auto done = replace_client(); !done) {
    say(Level::warning, "the certificate files have changed and cannot be used yet: " + text_of(done.error()));
    return;
  }
  say(Level::info, "the certificate files have changed: reconnecting to the orchestrator");
  failures = 0;
  not_before = next_word = {};
}

Status Teller::State::begin_call(Clock::time_point now) {
  if (!client) {
    if (auto done = replace_client(); !done) return done;
  }
  if (calls.size() >= kMaxCalls) {
    client->cancel(calls.begin()->first);
    calls.erase(calls.begin());
  }
  const std::string known = told ? told->reply.known : "";
  client->start({.id = ++last_call, .path = watch_path(card.process), .body = write_call(card.cluster, known, kHold, *seen),
                 .timeout = kHold + kAnswerTime});
  calls.emplace(last_call, Call{change, known, now});
  sent = change;
  return Done{};
}

void Teller::State::finish(const transport::Completion& done) {
  const auto found = calls.find(done.id);
  if (found == calls.end()) return;
  const Call call = found->second;
  calls.erase(found);
  // Calls use different connections. If an earlier one is still held, it arrived last, and the orchestrator shows what it said.
  if (!calls.empty() && calls.rbegin()->first < done.id) sent = calls.rbegin()->second.change;
  if (!done.result) fail(done.result.error(), std::nullopt);
  else if (done.result->status != 200) fail(refusal_of(*done.result), done.result->retry_after);
  else take(call, *done.result);
}

void Teller::State::take(const Call& call, const transport::Response& response) {
  auto reply = read_reply(response.body);
  if (!reply) {
    fail(reply.error(), std::nullopt);
    return;
  }
  failures = 0;
  if (trouble.over()) say(Level::info, "reporting to the orchestrator works again");
  way_out.over();
  const bool news = !told || told->reply != *reply;
  // One that holds no call is not asked all the time.
  if (reply->known == call.known) next_word = call.began + kHold;
  if (!told || call.began >= told->asked) told = Told{std::move(*reply), call.began};
  if (news) answered();
}

// `wish`: when the orchestrator wants to hear again.
void Teller::State::fail(const Error& error, std::optional<milliseconds> wish) {
  trouble.say(Level::warning, "cannot report to the orchestrator: ", error);
  constexpr int kPatience = 3;   // failed calls; a restart of the orchestrator causes fewer
  if (failures >= kPatience && seen && !serves(*seen)) {
    way_out.say(Level::warning, card.service + " is not serving. If the orchestrator stays away, 'puppet galera emergency_start' shows how "
                                               "to start or join the cluster without it");
  }
  const auto pause = std::min(kLongestPause, kFirstPause * (1 << std::min(failures++, 10)));
  const double share = std::uniform_real_distribution<double>(0.5, 1)(random);
  not_before = Clock::now() + std::max(std::chrono::duration_cast<milliseconds>(pause * share), wish.value_or(milliseconds(0)));
  // The next one reads certificates and revocation lists again.
  calls.clear();
  client.reset();
}

}  // namespace plan::watch
