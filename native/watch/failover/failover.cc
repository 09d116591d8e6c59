#include "watch/failover/failover.h"

#include <algorithm>
#include <utility>

#include <absl/strings/str_join.h>

#include "transport/plain_http.h"
#include "watch/system/process_state.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kTick{40};
constexpr std::chrono::milliseconds kPollPeriod{250};      // of what the observer has found
constexpr std::chrono::milliseconds kQuestionPeriod{250};  // while a peer's link is open, but quiet
constexpr std::chrono::milliseconds kAnswerTimeout{300};
constexpr std::chrono::seconds kLongestSearchPause{16};
constexpr std::chrono::seconds kRepairPause{10};
// Later, somebody may have started a server outside of the unit.
constexpr std::chrono::seconds kEndedPidAge{10};

Silences silences_of(const std::optional<std::vector<GaleraLink>>& links) {
  Silences silences;
  for (const GaleraLink& link : links.value_or(std::vector<GaleraLink>())) {
    auto& silence = silences.try_emplace(link.address, link.silent_for).first->second;
    silence = std::min(silence, link.silent_for);
  }
  return silences;
}

ViewMark view_of(const Answer& answer) {
  if (answer.cluster_status != "Primary" || !answer.view) return {};
  return {*answer.view, answer.cluster_size.value_or(0), answer.cluster_weight.value_or(0)};
}

}  // namespace

Failover::Failover(std::uint16_t health_port, std::string directory, Members members)
    : health_port_(health_port),
      directory_(std::move(directory)),
      members_(std::move(members)),
      thread_([this] { run(); }) {}

Failover::~Failover() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wakeup_.notify_one();
  thread_.join();
}

// Beside a database server, a node may have arbitrators of other clusters.
std::optional<Seen> Failover::poll_member() {
  auto all = members_();
  if (all.size() > 1) std::erase_if(all, [](const auto& one) { return !one || one->answer.sql == Sql::none; });
  if (all.size() != 1 || !all.front()) return std::nullopt;
  if (all.front()->main_pid != 0) {
    const std::lock_guard lock(mutex_);
    main_pid_ = all.front()->main_pid;
    main_pid_until_ = Clock::now() + kEndedPidAge;
  }
  return std::move(all.front());
}

Availability Failover::answer() {
  poll_member();
  std::unique_lock lock(mutex_);
  Statement statement = vote_ ? Statement{Statement::Kind::vote, *vote_} : Statement{};
  const int pid = Clock::now() < main_pid_until_ ? main_pid_ : 0;
  lock.unlock();
  if (pid != 0 && has_ended("/proc/" + std::to_string(pid))) statement = {Statement::Kind::dead};
  const std::string text = write_statement(statement);
  return {.available = true, .text = text, .state = text};
}

void Failover::publish(std::optional<Vote> vote) {
  const std::lock_guard lock(mutex_);
  vote_ = std::move(vote);
}

bool Failover::await_tick() {
  std::unique_lock lock(mutex_);
  return !wakeup_.wait_for(lock, kTick, [this] { return stopping_; });
}

void Failover::run() {
  while (await_tick()) {
    if (Clock::now() >= next_poll_) follow_server();
    if (setting_.peers.empty() || needs_repair_) continue;
    Statements statements = find_dead();
    if (statements.empty()) continue;
    if (const Status handled = handle_deaths(std::move(statements)); !handled) {
      say(Level::warning, "cannot shorten Galera's wait for a dead member: " + text_of(handled.error()));
      needs_repair_ = true;
    }
    publish(std::nullopt);
    setting_.peers.clear();
  }
}

// A server that does not answer keeps its peers.
void Failover::follow_server() {
  next_poll_ = Clock::now() + kPollPeriod;
  const auto seen = poll_member();
  if (!seen || seen->answer.sql == Sql::silent) return;
  const ViewMark view = view_of(seen->answer);
  if (seen->pid != pid_ || view != setting_.view) {
    needs_repair_ |= std::exchange(pid_, seen->pid) != seen->pid;
    setting_ = {.view = view, .peers = {}};
    next_search_ = {};
    search_pause_ = {};
  }
  if (pid_ == 0) return;
  if (needs_repair_ && !seen->answer.connections_full) repair_timers();
  if (setting_.peers.empty() && view.size > 1 && Clock::now() >= next_search_) find_peers();
}

// The server's own restoration may have been killed, too.
void Failover::repair_timers() {
  if (Clock::now() < next_repair_) return;
  auto server = ServerTimers::open(pid_, directory_);
  const Status repaired = server ? server->repair() : server.error();
  needs_repair_ = !repaired;
  if (repaired) {
    failure_.over();
    return;
  }
  next_repair_ = Clock::now() + kRepairPause;
  failure_.say(Level::warning,
               "cannot check Galera's timers, so a member's crash stalls writes for longer: ", repaired.error());
}

void Failover::find_peers() {
  const Silences links = read_links(true);
  if (std::cmp_not_equal(links.size(), setting_.view.size - 1)) return;
  for (const auto& [peer, silence] : links) setting_.peers.insert(peer);
  next_question_.clear();
}

// A search reads all sockets of the server. Otherwise only the links that the last one has found are read.
Silences Failover::read_links(bool searches) {
  if (!searches) return silences_of(links_.read(pid_, 0));
  search_pause_ = std::clamp(2 * search_pause_, std::chrono::seconds(1), kLongestSearchPause);
  next_search_ = Clock::now() + search_pause_;
  links_ = GaleraLinks();
  return silences_of(links_.read(pid_, 1));
}

Statement Failover::ask(const std::string& peer) const {
  const std::string url = transport::http_url(peer, health_port_) + std::string(kPath);
  return read_statement(transport::fetch_header(url, "Galera-State", kAnswerTimeout).value_or(""));
}

// A process that frees its memory or dumps core keeps its links open, so silence is a reason to ask, too.
Failover::Statements Failover::find_dead() {
  const Silences links = read_links(false);
  if (std::exchange(open_links_, links.size()) > links.size()) next_question_.clear();
  Statements dead;
  for (const std::string& peer : setting_.peers) {
    if (!is_quiet(links, peer) || Clock::now() < next_question_[peer]) continue;
    if (const Statement statement = ask(peer); statement.kind == Statement::Kind::dead) dead[peer] = statement;
    next_question_[peer] = Clock::now() + kQuestionPeriod;
  }
  // Galera may have connected again.
  if (dead.empty() && links.size() < setting_.peers.size() && Clock::now() >= next_search_) read_links(true);
  return dead;
}

Status Failover::handle_deaths(Statements statements) {
  // A server that is just joining has no vote.
  const Silences links = read_links(true);
  if (std::ranges::any_of(links, [&](const auto& link) { return !setting_.peers.contains(link.first); })) return Done{};
  auto server = ServerTimers::open(pid_, directory_);
  if (!server) return server.error();
  if (const auto option = foreign_option(server->options())) {
    own_timers_.say(Level::info, "Galera's wait for a dead member is not shortened, because " + *option + " is set");
    return Done{};
  }
  setting_.segment = integer_of(server->options().value("gmcast.segment").value_or("0"));
  setting_.weight = integer_of(server->options().value("pc.weight").value_or("1"));
  const auto begun = server->begin(setting_.view);
  if (!begun) return begun.error();
  if (!*begun) return Done{};
  Status outcome = run_episode(*server, std::move(statements));
  publish(std::nullopt);
  // The server's restoration would fall into the next episode.
  const auto limit = Clock::now() + Episode::kPaceEnds;
  while (outcome && !server->is_over() && Clock::now() < limit && await_tick()) {
  }
  return outcome;
}

Status Failover::run_episode(ServerTimers& server, Statements statements) {
  const auto began = Clock::now();
  Episode episode(setting_, began);
  for (bool is_first = true;; is_first = false) {
    const auto status = server.status();
    const auto decision = episode.step({Clock::now(), read_links(false), status, std::exchange(statements, {})});
    if (server.is_over()) return server.set(Timers::usual);
    if (Status set = server.set(decision.timers); !set || decision.timers == Timers::usual) return set;
    publish(decision.vote);
    if (is_first) {
      say(Level::info, "the server at " + absl::StrJoin(episode.dead(), ", ") +
                           " has died; Galera's timers are shortened for a moment if all other members agree");
    }
    for (const std::string& peer : decision.ask) statements[peer] = ask(peer);
    const bool has_news = std::ranges::any_of(statements, [](const auto& one) { return one.second != Statement{}; });
    // The others rely on the quick pace, so a watcher that stops leaves that to the server.
    if (!(is_first && has_news) && !await_tick()) return server.set(Timers::quick_pace);
  }
}

}  // namespace plan::watch
