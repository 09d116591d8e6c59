#include "simulator/explore_command.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <ostream>
#include <stdexcept>
#include <string>

#include "base/files.h"
#include "simulator/calm.h"
#include "simulator/course.h"
#include "simulator/exploration.h"
#include "simulator/mutant_trial.h"
#include "simulator/plans.h"

namespace plan::simulator {
namespace {

constexpr std::string_view kUsage = R"(plan-simulator --explore: every course of events in a small world

  plan-simulator --explore [--members N] [--formed 1] [--outages N] [--cuts N] [--exclusions N] [--losses N]
                 [--disks N] [--forgets N] [--ddls N] [--splits N] [--restores N] [--kills N] [--transfers N]
                 [--votes N] [--rebuilds N] [--swaps N] [--absences N] [--fences N]
                 [--maintenances N] [--stops N] [--restarts N] [--lines N] [--emergencies N] [--joins N]
                 [--breaks N] [--delays N] [--surprises N] [--pauses N] [--rows N] [--runs N] [--minutes N] [--states N] [--findings N] [--save PREFIX] [--compare 1] [--orders 1] [--module DIR]
  plan-simulator --explore --replay FILE [--module DIR]
  plan-simulator --explore --mutants FILE [--chance SECONDS] [--minutes N] [--states N] [--module DIR]

  --members N     members of the cluster, 1 to 3 (default 2)
  --formed N      begin with a cluster that stands (1), that stands and was not formed by these plans (2), or whose members
                  are all off (3), or whose servers were stopped (4) or killed (5) in turn; else its members are new.
                  6 to 18 have three members with stale views or other rows: see the simulator's README
  --outages N     so many times power goes everywhere at one instant (default 1)
  --cuts N        at one member, also in the middle of what it does (default 0)
  --exclusions N  an operator excludes a member that is off (default 0)
  --losses N      the orchestrator's store is lost (default 0)
  --disks N       a member that is off gets an empty disk (default 0)
  --forgets N     a member that is off has lost what its plan knew, and still has its data (default 0)
  --ddls N        power fails everywhere during DDL, which all members or only one have begun (default 0)
  --votes N       Galera finds a member inconsistent, which may have no room for a copy (default 0)
  --rebuilds N    an operator rebuilds a member (default 0)
  --swaps N       an operator restores all members, and may cancel that; a job or a swap may fail (default 0)
  --absences N    the cluster's wait for absent members runs out (default 0)
  --fences N      a member that is off can join from now on, but fails each bootstrap (default 0)
  --splits N      a cut-off member of three is made Primary with pc.bootstrap, takes a row and loses power (default 0)
  --restores N    all servers are stopped, and a backup is restored on one (default 0)
  --kills N       a server is stopped, is killed or leaves the cluster, and its machine stays up (default 0)
  --transfers N   a server joins by a full state transfer that takes a while (default 0)
  --maintenances N  an operator puts a member into maintenance, and may end that at any time (default 0)
  --stops N       an operator stops the cluster, and may start it again at any time (default 0)
  --restarts N    an operator orders a rolling restart or reboot, and may cancel it at any time (default 0)
  --lines N       an operator prepares a member for an emergency start, and keeps its line (default 0)
  --emergencies N   an operator starts the cluster on a member with any of those lines, and accepts the stated risks (default 0)
  --joins N       an operator lets a member join without the orchestrator (default 0)
  --breaks N      an agent run ends though messages are on their way (default 0)
  --delays N      something slow, such as the next agent run, is faster than messages that are on their way (default 0)
  --surprises N   so often trouble comes before what was said is heard, and looked at what has changed (default: at any time)
  --pauses N      so often a run waits for its server until the plan reacts to that (default 0; 255: any number)
  --rows N        rows that are written (default 1)
  --runs N        agent runs of each member (default 0: any number)
  --minutes N     at most so long (default: a day)
  --states N      at most so many
  --findings N    stop after so many
  --save PREFIX   write the shortest course to each fault into PREFIX1.course, PREFIX2.course …
  --compare 1     say in what the states differ, to make the world smaller
  --orders 1      go through every order of moves, also where one is enough: slower, and finds the same
  --replay FILE   only such a course
  --mutants FILE  make each mistake in it (simulator/mutants.yaml), for --minutes at most, and say whether it was found
  --chance N      let the random simulations look for each, too, for N seconds

Exit code 0 when nothing is wrong (or each mistake was found), 1 when something is, 2 for wrong usage.
)";

struct Wanted {
  Bounds bounds;
  std::uint32_t minutes = 60 * 24, states = UINT32_MAX, findings = UINT32_MAX, compare = 0, orders = 0, chance = 0;
  std::string module = ".", replay, save, mutants;
};

bool read_arguments(const std::vector<std::string_view>& given, Wanted& wanted) {
  const auto read = [](std::string_view text, auto& number) {
    const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
    return failure == std::errc() && end == text.data() + text.size();
  };
  if (given.size() % 2 != 0) return false;
  for (std::size_t i = 0; i < given.size(); i += 2) {
    const std::string_view name = given[i], value = given[i + 1];
    std::uint8_t* const bound = name.starts_with("--") ? wanted.bounds.find(name.substr(2)) : nullptr;
    if (name == "--module") wanted.module = value;
    else if (name == "--replay") wanted.replay = value;
    else if (name == "--save") wanted.save = value;
    else if (name == "--mutants") wanted.mutants = value;
    else if (name == "--minutes" ? !read(value, wanted.minutes)
             : name == "--states"  ? !read(value, wanted.states)
             : name == "--findings" ? !read(value, wanted.findings)
             : name == "--compare" ? !read(value, wanted.compare)
             : name == "--orders"  ? !read(value, wanted.orders)
             : name == "--chance"  ? !read(value, wanted.chance)
                                   : bound == nullptr || !read(value, *bound)) {
      return false;
    }
  }
  return wanted.bounds.members > 0 && wanted.bounds.members <= kMostMembers;
}

int refuse(const std::string& why, std::ostream& out) {
  out << "plan-simulator: " << why << "\n";
  return 2;
}

std::string read_file(const std::string& name) {
  if (auto text = plan::read_file(name)) return std::move(*text);
  throw std::runtime_error("cannot read " + name);
}

int make_mistakes(const Wanted& wanted, const std::function<double()>& seconds, std::ostream& out) {
  const Result<std::vector<Mutant>> mutants = read_mutants(read_file(wanted.mutants));
  if (!mutants) return refuse(mutants.error().message, out);
  const TrialLimits limits{wanted.minutes * 60.0, wanted.states, static_cast<double>(wanted.chance)};
  const Result<std::size_t> found = try_mutants(wanted.module, *mutants, limits, seconds, out);
  if (!found) return refuse(found.error().message, out);
  return *found == mutants->size() ? 0 : 1;
}

int replay_file(const Plans& plans, const std::string& name, std::ostream& out) {
  const Result<Course> course = read_course(read_file(name));
  if (!course) return refuse(name + ": " + course.error().message, out);
  const Replay found = replay(plans, *course);
  SmallWorld world(plans, course->bounds);
  static_cast<void>(Calm::form(world));              // where none forms, replay has said so
  out << write_course(world, {course->bounds, {course->moves.begin(), course->moves.begin() + static_cast<std::ptrdiff_t>(found.done)}}, {"", name}, true);
  if (found.done < course->moves.size()) out << "the next move is not possible any more\n";
  for (const explore::Fault& fault : found.faults) out << fault.message << "\n" << fault.details << "\n";
  return found.faults.empty() ? 0 : 1;
}

}  // namespace

int explore_command(const std::vector<std::string_view>& arguments, const std::function<double()>& seconds, std::ostream& out) {
  if (arguments.size() == 1 && (arguments[0] == "--help" || arguments[0] == "-h")) {
    out << kUsage;
    return 0;
  }
  Wanted wanted;
  if (!read_arguments(arguments, wanted)) {
    out << kUsage;
    return 2;
  }
  if (!wanted.mutants.empty()) return make_mistakes(wanted, seconds, out);
  const auto plans = load_plans(wanted.module);
  if (!plans) return refuse(plans.error().message, out);
  if (!wanted.replay.empty()) return replay_file(*plans, wanted.replay, out);
  std::size_t next = 1000;
  const Exploration all = explore_all(*plans, wanted.bounds, [&](const explore::Outcome& so_far) {
    if (so_far.states >= next) {
      out << so_far.states << " states after " << static_cast<long>(seconds()) << " s, " << so_far.waiting << " to be followed, "
          << so_far.findings.size() << " findings\n" << std::flush;
      next = so_far.states + std::min<std::size_t>(so_far.states, 10'000'000);
    }
    return seconds() < wanted.minutes * 60.0 && so_far.states < wanted.states && so_far.findings.size() < wanted.findings;
  }, {wanted.orders > 0, wanted.compare > 0});
  for (std::size_t i = 0; i < all.findings.size(); ++i) {
    out << "\n" << all.findings[i].text;
    if (wanted.save.empty()) continue;
    const std::string name = wanted.save + std::to_string(i + 1) + ".course";
    if (!(std::ofstream(name) << all.findings[i].text)) throw std::runtime_error("cannot write " + name);
  }
  out << all.differences << all.states << " states, " << all.steps << " steps, " << (all.finished ? "finished" : "not finished") << ", " << all.findings.size()
      << " findings, in " << static_cast<long>(seconds()) << " s\n";
  return all.findings.empty() ? 0 : 1;
}

}  // namespace plan::simulator
