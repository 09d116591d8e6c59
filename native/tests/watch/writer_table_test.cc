// Each kind of trouble with each kind of traffic, on polls that `tools/test-writer --record '*/*'` has recorded from
// real servers. spec/proxy/table/rows.rb says what happens in each.
#include <filesystem>
#include <map>

#include <gtest/gtest.h>

#include "recorded_poll.h"
#include "watch/duties/duties.h"
#include "watch/duties/trouble.h"
#include "watch/meters/replication_meter.h"

namespace plan::watch {
namespace {

struct Expectation {
  std::optional<std::pair<int, int>> gives_up = {};  // the role, between so many seconds of trouble; nothing: never
  Cutting cutting = Cutting::as_usual;
};

// clang-format off
const std::map<std::string, Expectation> kTable{
    {"overload",            {}},
    {"pool_blocked",        {{{15, 30}}}},
    {"second_pool_blocked", {}},
    {"short_freeze",        {}},
    {"disk_hangs",          {{{18, 30}}, Cutting::once_replaced}},
    {"second_hang",         {{{18, 30}}, Cutting::once_replaced}},
    {"device_hangs",        {{{18, 30}}, Cutting::once_replaced}},
    {"binlog_disk_hangs",   {{{18, 30}}, Cutting::once_replaced}},
    {"all_disks_hang",      {}},
    {"client_lock",         {}},
    {"remote_lock",         {{{7, 13}}}},
    {"local_lock",          {{{7, 13}}}},
    {"local_lock+superuser", {{{7, 70}}}},  // the pool may hold the lock, until the real holder has been idle for long
    {"stuck_thread",        {}},
    {"short_link_loss",     {}},
    {"link_lost",           {{{3, 8}}}},
    {"link_and_disk",       {{{3, 7}}, Cutting::at_once}},
    {"link_heals_first",    {{{3, 7}}, Cutting::at_once}},
    {"link_and_lock",       {{{3, 7}}, Cutting::at_once}},
};
// clang-format on

struct Outcome {
  std::optional<double> gave_up;  // after so many seconds of trouble
  Cutting cutting = Cutting::as_usual;
};

SymptomMeter::Probes probes_of(const RecordedPoll& poll) {
  return {.serves_clients = [&](int) { return poll.replied; },
          .disk = [&] { return poll.waits; },
          .peers = [&](std::size_t) { return std::optional(poll.links); }};
}

Outcome play(const std::vector<RecordedPoll>& polls, const Circumstances& circumstances) {
  SymptomMeter symptoms;
  LockMeter locks;
  ReplicationMeter replication;
  std::chrono::nanoseconds cpu{};
  // A poll can take seconds, so the trouble counts from the last one without it.
  const auto began = std::prev(std::ranges::find_if(polls, &RecordedPoll::in_trouble))->time;
  Outcome outcome;
  for (const RecordedPoll& poll : polls) {
    const auto now = SymptomMeter::Time() + std::chrono::hours(1) + poll.time;
    Seen seen;
    seen.server = Server::running;
    seen.answer = poll.answer;
    seen.replication = replication.measure(poll.answer, now);
    if (poll.survey) seen.probed.lock_suspects = locks.observe(*poll.survey, now, now);
    symptoms.record_cpu(poll.ran ? ++cpu : cpu, now);
    symptoms.observe(seen, {.pid = 1, .connected = poll.connected}, probes_of(poll), now);
    const Assessment duties = assess(seen, circumstances);
    outcome.cutting = std::max(outcome.cutting, duties.cutting);
    if (duties.writer <= Fitness::desynced && !outcome.gave_up) {
      outcome.gave_up = std::chrono::duration<double>(poll.time - began).count();
    }
  }
  return outcome;
}

void check_cell(const std::string& row, const std::string& column) {
  const std::string cell = row + "+" + column;
  SCOPED_TRACE(cell);
  const auto polls = read_recording("native/tests/watch/recorded/" + cell + ".jsonl");
  ASSERT_TRUE(std::ranges::any_of(polls, &RecordedPoll::in_trouble));
  const Outcome found = play(polls, {.has_displaced = row.starts_with("second_"),
                                     .proxies = {{"127.0.2.1", "127.0.2.2"}},
                                     .has_no_successor = row == "all_disks_hang"});
  const Expectation& expected = kTable.at(kTable.contains(cell) ? cell : row);
  EXPECT_EQ(found.cutting, expected.cutting);
  ASSERT_EQ(found.gave_up.has_value(), expected.gives_up.has_value()) << found.gave_up.value_or(0);
  if (!found.gave_up) return;
  EXPECT_GE(*found.gave_up, expected.gives_up->first);
  EXPECT_LE(*found.gave_up, expected.gives_up->second);
}

TEST(WriterTable, HoldsInEachCell) {
  for (const auto& [row, expected] : kTable) {
    if (row.find('+') != std::string::npos) continue;
    for (const char* column : {"none", "pings", "reads", "writes", "monitor"}) check_cell(row, column);
  }
  check_cell("client_lock", "superuser");
  check_cell("local_lock", "superuser");
}

// Another load balancer may pass on the addresses of its clients.
TEST(WriterTable, TakesEachRemoteLockForAClientsBehindAnotherLoadBalancer) {
  EXPECT_FALSE(play(read_recording("native/tests/watch/recorded/remote_lock+none.jsonl"), {}).gave_up);
  EXPECT_TRUE(play(read_recording("native/tests/watch/recorded/local_lock+none.jsonl"), {}).gave_up);
}

}  // namespace
}  // namespace plan::watch
