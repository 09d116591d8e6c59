// Compares the model of Galera that exploration uses with real servers, and with the model of the random simulations.
#include <deque>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "simulator/fake_galera.h"
#include "simulator/servers.h"
#include "simulator/transitions.h"

namespace plan::simulator {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using Transitions = std::set<std::string>;

constexpr std::size_t kMembers = 3;
constexpr Members kAll = 7;

// A member reports only during agent runs, so two of its reports may be several changes apart.
class Reports {
 public:
  explicit Reports(std::size_t changes_apart) : changes_apart_(changes_apart) {}

  // Returns the transitions that end in this state.
  std::vector<std::string> add(std::size_t member, const MemberState& state) {
    History& history = histories_.at(member);
    if (!state.installed || state == history.state) return {};
    history.state = state;
    const ReportSummary now(observation(state, ""));
    if (!history.reports.empty() && history.reports.back() == now) return {};
    if (history.reports.size() > changes_apart_) history.reports.pop_front();
    history.reports.push_back(now);
    std::vector<std::string> found;
    found.reserve(history.reports.size());
    for (const ReportSummary& earlier : history.reports) found.push_back(transition(earlier, now));
    return found;
  }

 private:
  struct History {
    MemberState state;
    std::deque<ReportSummary> reports;
  };
  std::size_t changes_apart_;
  std::vector<History> histories_{kMembers};
};

// Does at random what the explorer's moves and the plans' resources do with `Servers`.
class RandomWalk {
 public:
  explicit RandomWalk(std::uint64_t seed) : dice_(seed) {}

  [[nodiscard]] const Servers& servers() const { return servers_; }

  void step() {
    const std::size_t i = dice_.below(kMembers);
    const Server& server = servers_.of(i);
    if (!server.up) {
      servers_.boot(i, new_name(i), new_name(i));
    } else if (!server.installed) {
      servers_.of(i).installed = true;
      servers_.configure(i, 1, static_cast<Members>(kAll & ~Servers::only(i)));
    } else if (dice_.chance(35)) {
      cause_trouble(i);
    } else if (server.joins() && dice_.chance(70)) {
      servers_.go_on(i);
    } else if (servers_.may_write() && dice_.chance(40)) {
      servers_.write_row(Servers::only(i));
    } else {
      apply_resource(i);
    }
  }

 private:
  Name new_name(std::size_t i) { return {static_cast<std::uint8_t>(i), static_cast<std::uint8_t>(++names_ % 16)}; }

  void apply_resource(std::size_t i) {
    const Server& server = servers_.of(i);
    if (dice_.chance(25)) {
      servers_.hold(i);
    } else if (servers_.anybody_else_runs(i, kAll)) {
      servers_.join(i, false, dice_.chance(20), new_name(i));
    } else {
      const Servers::Grant grant{++names_, "grant", server.boot.text(Thing::boot), {}, true, dice_.chance(20)};
      servers_.bootstrap(i, grant, new_name(i));
    }
  }

  void cause_trouble(std::size_t i) {
    using End = Servers::End;
    const bool synced = servers_.synced(i);
    const bool may_leave = synced || servers_.of(i).phase == Server::Phase::starting;
    switch (dice_.below(12)) {
      case 0: return servers_.lose_power(kAll);
      case 1: return servers_.lose_power(Servers::only(i));
      case 2: return servers_.end_server(i, may_leave ? End::disconnected : End::stopped, {});
      case 3:
      case 4: return servers_.end_server(i, static_cast<End>(dice_.below(3)), new_name(i));
      case 5: return servers_.slow_down(Servers::Transfer::rsync);
      case 6: return servers_.slow_down(Servers::Transfer::mariabackup);
      case 7: return servers_.make_empty(i);
      default: break;
    }
    if (!synced) return;
    switch (dice_.below(4)) {
      case 0: servers_.begin_ddl(servers_.component()); return servers_.lose_power(kAll);
      case 1: servers_.lose_power(Servers::only(i)); return servers_.force_primary(i);
      case 2: return servers_.restore(i, dice_.chance(50));
      default: servers_.lose_power(Servers::only(i)); return servers_.lose_disk(i, new_name(i));
    }
  }

  World dice_;
  Servers servers_{kMembers};
  std::uint32_t names_ = 0;
};

// Those of `wanted` that `Servers` does not produce.
Transitions not_in_model(Transitions wanted) {
  for (std::uint64_t seed = 1; seed <= 20'000 && !wanted.empty(); ++seed) {
    RandomWalk walk(seed);
    Reports reports(6);
    for (int step = 0; step < 100; ++step) {
      walk.step();
      for (std::size_t i = 0; i < kMembers; ++i) {
        if (!walk.servers().of(i).up) continue;
        for (const std::string& found : reports.add(i, walk.servers().state(i))) wanted.erase(found);
      }
    }
  }
  return wanted;
}

// Forms a cluster, and then cuts the power, holds and starts servers at random.
void add_transitions_of_fake_galera(std::uint64_t seed, Transitions& found) {
  World world(seed);
  FakeGalera galera(world, kMembers);
  Reports reports(1);
  const FakeGalera::Done ignore = [](const values::Value&, bool, const std::string&) {};
  for (std::size_t i = 0; i < kMembers; ++i) {
    galera.install(i, FakeGalera::Snapshot::whole);
    galera.configure(i, "gcomm://10.99.0.11,10.99.0.12,10.99.0.13");
  }
  for (int step = 0; step < 60; ++step) {
    const std::size_t i = world.below(kMembers);
    if (world.chance(15)) {
      galera.crash(i);
      galera.boot(i);
    } else if (world.chance(15)) {
      galera.hold(i);
    } else if (galera.running(0) || galera.running(1) || galera.running(2)) {
      galera.join(i, false, world.chance(20), seconds(1), ignore);
    } else if (i == galera.newest()) {
      FakeGalera::Grant grant;
      grant.id = std::to_string(step);
      grant.boot_id = galera.state(i).boot_id;
      galera.bootstrap(i, grant, ignore);
    }
    for (const Instant until = world.now() + seconds(2); world.now() < until; world.step()) {
      for (std::size_t member = 0; member < kMembers; ++member) {
        for (std::string& one : reports.add(member, galera.state(member))) found.insert(std::move(one));
      }
    }
  }
}

TEST(Conformance, TheModelProducesEveryTransitionOfRealMembers) {
  std::ifstream file(PLAN_TEST_DATA "/real_transitions.txt");
  Transitions real;
  for (std::string line; std::getline(file, line);) real.insert(line);
  ASSERT_GT(real.size(), 50U);
  EXPECT_THAT(not_in_model(real), IsEmpty());
}

TEST(Conformance, TheModelProducesEveryTransitionOfTheRandomSimulations) {
  Transitions simulated;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) add_transitions_of_fake_galera(seed, simulated);
  ASSERT_GT(simulated.size(), 30U);
  EXPECT_THAT(not_in_model(simulated), IsEmpty());
}

TEST(Conformance, RecordedReportsBecomeTransitionsOfEachMember) {
  std::istringstream lines(
      R"({"member": "a", "report": {"running": false, "user_data": true, "state_uuid": "u", "seqno": 7, "boot_id": "1"}}
{"member": "b", "report": {"running": true}}
{"member": "a", "report": {"running": false, "held": true, "user_data": true, "state_uuid": "u", "seqno": 5}})");
  const auto found = recorded_transitions(lines);
  ASSERT_TRUE(found) << found.error().message;
  EXPECT_THAT(*found, ElementsAre("stopped uuid seqno -> stopped uuid seqno held (reboot, lower seqno)"));
}

TEST(Conformance, ALineWithoutAReportIsRefused) {
  std::istringstream lines(R"({"member": "a"})");
  EXPECT_FALSE(recorded_transitions(lines));
}

}  // namespace
}  // namespace plan::simulator
