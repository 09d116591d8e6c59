#include "watch/elector.h"

#include <utility>

#include "transport/plain_http.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kPeriod{250};
constexpr std::chrono::milliseconds kMemberTimeout{500};
constexpr std::chrono::seconds kUntilFailure{10};  // writes wait for seconds whenever a member fails
constexpr int kMaxWrites = 3;                      // in one step; the first creates the table and then claims the row

bool confirms_writer(const std::string& url) {
  return transport::answers_ok(url + std::string(Elector::kMembersPath), kMemberTimeout);
}

// The member's state may be newer than its last step.
Role current(std::optional<Role> role, Fitness fitness) {
  if (!role || fitness == Fitness::unfit) return Role::other;
  return role == Role::writer && fitness == Fitness::leaving ? Role::leaving : *role;
}

}  // namespace

Elector::Elector(std::uint16_t health_port, std::chrono::seconds handover_timeout)
    : table_(health_port),
      election_(handover_timeout, {confirms_writer, [this] { return table_.has_local_writes(); }}) {}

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

Availability Elector::answer_load_balancer(Fitness fitness, const Availability& general) {
  const std::lock_guard lock(mutex_);
  pace_.record(Clock::now());
  activate();
  const Role role = current(role_, fitness);
  if (role == Role::writer) return {true, "Galera cluster node is the writer."};
  if (role != Role::other || general.cause == "draining") return {false, "Galera cluster node is handing over."};
  if (!general.available) return general;
  return {false, role_ ? "Galera cluster node is not the writer." : "The writer is not known yet. Ask again."};
}

Availability Elector::answer_member(Fitness fitness) {
  const std::lock_guard lock(mutex_);
  activate();
  const Role role = current(role_, fitness);
  const bool holds = role == Role::writer || role == Role::leaving;
  return {holds, holds ? "Confirmed." : "Not confirmed."};
}

WriterReport Elector::report(Fitness fitness) const {
  const std::lock_guard lock(mutex_);
  if (!role_) return {};
  const Role role = current(role_, fitness);
  const bool checked = pace_.at(Clock::now()) != Checked::never;
  const char* other = fitness == Fitness::fit && checked && error_.empty() ? "candidate" : "ineligible";
  const char* holder = role == Role::writer ? "writer" : "leaving";
  return {role == Role::writer || role == Role::leaving ? holder : other, checked, writer_is_unreachable_, error_};
}

void Elector::run(const std::function<Member()>& member) {
  std::unique_lock lock(mutex_);
  wakeup_.wait(lock, [this] { return active_ || stopping_; });
  while (!stopping_) {
    const auto next = Clock::now() + kPeriod;
    const Checked checked = pace_.at(Clock::now());
    lock.unlock();
    const Status outcome = step(member(), checked);
    lock.lock();
    publish(outcome);
    wakeup_.wait_until(lock, next, [this] { return stopping_; });
  }
}

// After a write it reads again, so that the health port shows the result at once.
Status Elector::step(const Member& member, Checked checked) {
  if (!member.seen || member.fitness == Fitness::unfit) {
    election_.step_without_row(Fitness::unfit);
    return Done{};
  }
  for (int writes = 0; writes < kMaxWrites; ++writes) {
    const auto self = table_.open(*member.seen);
    const auto row = self ? table_.read() : Result<WriterRow>(self.error());
    if (!row) {
      election_.step_without_row(row.error().code == WriterTable::kNotServing ? Fitness::unfit : member.fitness);
      return row.error();
    }
    const Election::Input input{*row, table_.has_left(row->writer.node), *self, member.fitness, checked};
    const auto wanted = election_.step(input, Clock::now());
    if (!wanted) break;
    if (auto written = table_.replace(*wanted); !written) return written;
  }
  return Done{};
}

void Elector::publish(const Status& outcome) {
  const bool was_writer = std::exchange(role_, election_.role()) == Role::writer;
  if (was_writer != (role_ == Role::writer)) {
    say(Level::info, was_writer ? "this member is no longer the writer" : "this member is the writer");
  }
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
