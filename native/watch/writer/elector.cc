#include "watch/writer/elector.h"

#include <array>
#include <utility>

#include "transport/plain_http.h"
#include "watch/system/keepalive.h"
#include "watch/writer/binlog_filters.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kPeriod{250};
constexpr std::chrono::milliseconds kUrgentPeriod{50};  // while clients wait
constexpr std::chrono::milliseconds kMemberTimeout{500};
constexpr std::chrono::seconds kUntilFailure{10};  // writes wait for seconds whenever a member fails
constexpr std::chrono::seconds kExpiryPeriod{4};
constexpr int kMaxWrites = 3;  // in one step; the first creates the table and then claims the row
constexpr std::array kReaderStates{"/closed", "/full/keep", "/keep", "/last/keep", "/open"};
constexpr std::array kUnfitStates{"unfit", "unfit/stuck", "unfit/dropped"};  // by Cutting

std::optional<std::size_t> ask_writer(const std::string& url) {
  const auto count =
      transport::fetch_header(url + std::string(Elector::kMembersPath), "Galera-Proxies", kMemberTimeout);
  if (!count) return std::nullopt;
  return static_cast<std::size_t>(integer_of(*count));
}

// The member's state may be newer than its last step.
Role current(std::optional<Role> role, Fitness fitness) {
  return role && fitness != Fitness::unfit ? *role : Role::other;
}

// It cannot read the row, so proxies must prefer any member that has claimed that since.
bool is_unchecked_writer(Fitness fitness, std::optional<Role> role) {
  return fitness >= Fitness::overloaded && role == Role::writer;
}

}  // namespace

Elector::Elector(std::uint16_t health_port, std::chrono::seconds handover_timeout, const std::string& cards,
                 const std::string& runs)
    : table_(health_port, cards),
      term_(runs + "/writer-term", [this](const std::string& statements) { return table_.run(statements); }),
      election_(
          handover_timeout,
          {ask_writer, [this] { return table_.has_local_writes(); }, [this] { return term_.sessions().is_calm(); },
           [this](Closing closing) {
             WriterSessions& sessions = term_.sessions();
             return closing == Closing::cut ? sessions.close_all() : sessions.close_idle(closing == Closing::tentative);
           }}),
      exemption_([this](const std::string& statements) { return table_.run(statements); },
                 [this] { return server_options(pid_); }, term_.is_open()),
      has_exempt_sessions_(term_.is_open()),
      read_probe_(cards) {}

Elector::~Elector() { stop(); }

void Elector::start(std::function<Member()> member) {
  thread_ = std::thread([this, member = std::move(member)] { run(member); });
}

void Elector::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wakeup_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void Elector::activate() {
  if (!std::exchange(active_, true)) wakeup_.notify_one();
}

bool Elector::is_active() const {
  const std::lock_guard lock(mutex_);
  return active_;
}

bool Elector::is_writer() const {
  const std::lock_guard lock(mutex_);
  return role_ == Role::writer;
}

bool Elector::reads_wait() const {
  const std::lock_guard lock(mutex_);
  return reads_wait_;
}

bool Elector::has_displaced() const {
  const std::lock_guard lock(mutex_);
  return has_displaced_;
}

std::optional<std::set<std::string>> Elector::proxy_addresses() const {
  const std::lock_guard lock(mutex_);
  const auto now = Clock::now();
  const bool only_proxies = proxies_.view(now).any() && other_pace_.at(now) == Checked::never;
  return only_proxies ? std::optional(proxies_.addresses(now)) : std::nullopt;
}

void Elector::record_check(const std::string& peer, const std::optional<ProxyCheck>& proxy) {
  const std::lock_guard lock(mutex_);
  const auto now = Clock::now();
  pace_.record(now);
  if (proxy) {
    proxies_.record(peer, *proxy, now);
  } else {
    other_pace_.record(now);
  }
  activate();
}

Election::Input Elector::checks() const {
  const auto now = Clock::now();
  Election::Input input{.row = {}, .self = {}, .checked = pace_.at(now), .proxies = proxies_.view(now)};
  input.only_proxies = input.proxies.any() && other_pace_.at(now) != Checked::steadily;
  input.proxies.cut_off &= input.only_proxies;
  if (input.proxies.cut_off) input.checked = Checked::never;
  return input;
}

std::string Elector::proxy_state(const Member& member) const {
  if (is_unchecked_writer(member.fitness, role_) || member.fitness == Fitness::unknown) return "unknown";
  const std::string readers = kReaderStates.at(static_cast<std::size_t>(member.readers));
  const bool has_left = member.fitness == Fitness::leaving && role_ != Role::writer && role_ != Role::leaving;
  const std::string unfit = kUnfitStates.at(static_cast<std::size_t>(member.cutting));
  if (member.fitness == Fitness::unfit || has_left) return unfit + readers;
  if (!role_ || !error_.empty() || Clock::now() > stepped_ + kUntilFailure) return "unknown";
  if (role_ == Role::writer) return "writer" + readers;
  if (role_ == Role::claiming) return "claiming" + readers;
  if (role_ == Role::leaving) return "leaving/keep";
  return "standby" + readers;
}

Availability Elector::answer_load_balancer(const Member& member, const Availability& general) const {
  const std::lock_guard lock(mutex_);
  const Role role = current(role_, member.fitness);
  Availability answer = general;
  if (role == Role::writer) {
    answer = {true, "Galera cluster node is the writer."};
  } else if (role != Role::other || general.cause == "draining") {
    answer = {false, "Galera cluster node is handing over."};
  } else if (general.available) {
    answer = {false, role_ ? "Galera cluster node is not the writer." : "The writer is not known yet. Ask again."};
  }
  answer.state = proxy_state(member);
  return answer;
}

Availability Elector::answer_name() const {
  const std::lock_guard lock(mutex_);
  return {!writer_name_.empty(), writer_name_};
}

Availability Elector::answer_member(Fitness fitness) {
  const std::lock_guard lock(mutex_);
  activate();
  const Role role = current(role_, fitness);
  // Proxies keep a writer that cannot be checked by themselves, and a forced switchover must be able to move it.
  const bool abstains = fitness >= Fitness::overloaded && checks().only_proxies;
  const bool holds = !abstains && (role == Role::claiming || role == Role::writer || role == Role::leaving);
  Availability answer{holds, holds ? "Confirmed." : "Not confirmed."};
  // A writer with wrong data gives way to any successor.
  if (fitness != Fitness::damaged) answer.proxies = checks().proxies.reaching;
  return answer;
}

WriterReport Elector::report(Fitness fitness) const {
  const std::lock_guard lock(mutex_);
  if (!role_) return {};
  const Role role = current(role_, fitness);
  const bool checked = pace_.at(Clock::now()) != Checked::never;
  const char* other =
      fitness == Fitness::fit && checks().checked != Checked::never && error_.empty() ? "candidate" : "ineligible";
  const char* holder = role == Role::writer ? "writer" : "leaving";
  return {role == Role::writer || role == Role::leaving ? holder : other,
          checked,
          writer_is_unreachable_,
          error_,
          proxies_.report(Clock::now()),
          awaited_};
}

void Elector::run(const std::function<Member()>& member) {
  std::unique_lock lock(mutex_);
  wakeup_.wait(lock, [this] { return active_ || stopping_; });
  while (!stopping_) {
    const auto began = Clock::now();
    const Election::Input input = checks();
    lock.unlock();
    const Member present = member();
    expire_lost_sessions(present);
    const Status outcome = step(present, input);
    const bool reads_wait = probe_reads(present);
    lock.lock();
    reads_wait_ = reads_wait;
    publish(outcome);
    const bool no_route = input.proxies.any() && !input.proxies.route_here && !input.proxies.route_elsewhere;
    const bool urgent = outcome && (role_ == Role::leaving || (no_route && role_ != Role::writer));
    wakeup_.wait_until(lock, began + (urgent ? kUrgentPeriod : kPeriod), [this] { return stopping_; });
  }
}

void Elector::expire_lost_sessions(const Member& member) {
  const auto now = Clock::now();
  if (now < next_expiry_ || !member.seen || member.seen->pid == 0) return;
  next_expiry_ = now + kExpiryPeriod;
  std::unique_lock lock(mutex_);
  const auto addresses = proxies_.addresses(now);
  lock.unlock();
  if (addresses.empty()) return;
  if (const auto error = expire_lost_clients(member.seen->pid, member.seen->answer.port, addresses)) {
    expiry_failure_.say(Level::warning,
                        "cannot enable keepalives, so a session that a proxy has dropped can keep its locks "
                        "for hours; set tcp_keepalive_time in MariaDB: " +
                            error.message());
  }
}

// After a write it reads again, so that the health port shows the result at once.
Status Elector::step(const Member& member, Election::Input input) {
  holder_.clear();
  if (member.seen && member.seen->pid != 0) pid_ = member.seen->pid;
  term_.prepare(member.seen ? member.seen->pid : 0, member.seen ? member.seen->answer.port : 0, input.proxies);
  // An unfit writer still closes its sessions when it has a successor.
  const bool has_sessions = term_.is_open() && member.seen && member.seen->answer.cluster_status == "Primary";
  if (member.fitness >= Fitness::overloaded || (member.fitness == Fitness::unfit && !has_sessions)) {
    election_.step_without_row(input.proxies.route_elsewhere ? Fitness::unfit : member.fitness);
    return Done{};
  }
  input.fitness = member.fitness;
  input.must_stop = member.must_stop;
  for (int writes = 0; writes < kMaxWrites; ++writes) {
    const auto self = table_.open(*member.seen);
    const auto row = self ? table_.read() : Result<WriterRow>(self.error());
    if (!row) {
      election_.step_without_row(row.error().code == WriterTable::kNotServing ? Fitness::unfit : member.fitness);
      return row.error();
    }
    holder_ = row->writer.member;
    input.row = *row;
    input.writer_has_left = table_.has_left(row->writer.node);
    input.self = *self;
    const auto wanted = election_.step(input, Clock::now());
    // Before the row is vacated, and before proxies learn of the role: a session keeps the value with which it began.
    follow_role(member, input.proxies);
    term_.follow(election_, input, wanted);
    if (!wanted) break;
    if (auto written = table_.replace(*wanted); !written) return written;
  }
  return Done{};
}

// Only sessions of a galera::haproxy are closed when the role ends.
void Elector::follow_role(const Member& member, const ProxyView& proxies) {
  std::unique_lock lock(mutex_);
  const auto now = Clock::now();
  const bool only_proxies = !proxies_.addresses(now).empty() && other_pace_.at(now) != Checked::steadily;
  lock.unlock();
  const Role role = election_.role();
  if (const auto changed = role == Role::writer && only_proxies ? exemption_.grant(pid_, now) : exemption_.revoke()) {
    exemption_failure_.over();
  } else {
    exemption_failure_.say(Level::warning, "cannot adjust wsrep_sync_wait to this member's role: ", changed.error());
  }
  has_exempt_sessions_ = (has_exempt_sessions_ && term_.is_open()) || exemption_.is_in_force();
  // A server that is held up does not see its successor in the row. Proxies close the sessions of the write port, but
  // those of the read port come here, too, while no other member serves them.
  const bool is_replaced = (proxies.route_elsewhere && !proxies.route_here) || member.cutting == Cutting::at_once;
  if (has_exempt_sessions_ && role == Role::other && is_replaced) has_exempt_sessions_ = !term_.sessions().close_all();
}

// Readers avoid the writer anyway.
bool Elector::probe_reads(const Member& member) {
  if (member.seen && election_.role() != Role::writer) return read_probe_.reads_wait(*member.seen);
  read_probe_.stop();
  return false;
}

void Elector::publish(const Status& outcome) {
  const bool was_writer = std::exchange(role_, election_.role()) == Role::writer;
  if (was_writer != (role_ == Role::writer)) {
    say(Level::info, was_writer ? "this member is no longer the writer" : "this member is the writer");
  }
  stepped_ = Clock::now();
  has_displaced_ = election_.has_displaced(stepped_);
  writer_name_ = holder_;
  awaited_ = term_.awaited();
  writer_is_unreachable_ = election_.writer_is_unreachable();
  if (outcome) {
    failing_since_.reset();
    failure_.over();
    error_.clear();
    return;
  }
  failing_since_ = failing_since_.value_or(Clock::now());
  if (Clock::now() < *failing_since_ + kUntilFailure) return;
  error_ = printable(outcome.error().message);
  failure_.say(Level::warning, "cannot use mysql.galera_writer: ", outcome.error());
}

}  // namespace plan::watch
