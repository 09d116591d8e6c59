#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <charconv>
#include <chrono>
#include <fstream>
#include <iostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/serialize.hpp>

#include "simulator/explore_command.h"
#include "simulator/scenario.h"
#include "simulator/transitions.h"
#include "simulator/ways_out.h"

namespace {

using plan::simulator::Formation;

constexpr std::string_view kUsage = R"(plan-simulator: a cluster forms in one process, with every host crashing once

  plan-simulator [--seeds N] [--first SEED] [--members N] [--no-crashes] [--set-back]
                 [--outages N [--losses]] [--refreshes] [--again N] [--module DIR]
  plan-simulator --ways-out [--seeds N] [--first SEED] [--members N] [--jobs N] [--module DIR]
  plan-simulator --seed SEED [--ways-out] [--trace] [--record FILE]
  plan-simulator --explore …     every course of events in a small world: --explore --help
  plan-simulator --transitions   lists the transitions in a reports.jsonl of lab/outages, read from standard input

  --seeds N      this many seeds, from --first on (default 100, from 1)
  --seed SEED    only this one
  --trace        print all that happens
  --record FILE  write there what the members said, for tools/crash-sweep (with --no-crashes)
  --members N    members of the cluster (default 3)
  --no-crashes   everything stays up
  --set-back     the orchestrator's store is set back once to what it was before
  --outages N    when it stands, so many times power goes, most often everywhere (default 0)
  --losses       in an outage one member may stay away for long, or lose its disk: an operator
                 lets the others go on, or start with older data, when that is what they wait for
  --refreshes    now and then a catalog refreshes the service: members restart by turns
  --again N      of N seeds one is run twice, and must give the same trace (default 1: each)
  --ways-out     until some moment a cluster has all the trouble that users have: then agents run,
                 and an operator does what the messages say. A state from which that does not end in
                 a whole cluster is a violation: seed, trouble, messages and what was tried are printed
  --jobs N       so many processes share the seeds (default 1)
  --module DIR   the module whose plans are run (default: the current directory)

The invariants are asked after every event. Exit code 0 when a cluster formed in every seed with one birth, 1 when not,
2 for wrong usage. All ways out, on two cores in less than half an hour:

  nice plan-simulator --ways-out --seeds 20000 --jobs 2
)";

struct Arguments {
  std::uint64_t first = 1;
  std::uint64_t seeds = 100;
  std::uint64_t again = 1;
  std::uint64_t jobs = 1;
  bool trace = false;
  bool ways_out = false;
  std::string module = ".";
  std::string record;
  plan::simulator::Options options;
};

bool read_number(std::string_view text, std::uint64_t& number) {
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
  return failure == std::errc() && end == text.data() + text.size();
}

bool read_arguments(const std::vector<std::string_view>& given, Arguments& arguments) {
  for (std::size_t i = 0; i < given.size(); ++i) {
    const auto name = given[i];
    if (name == "--trace") {
      arguments.trace = true;
      continue;
    }
    if (name == "--ways-out") {
      arguments.ways_out = true;
      continue;
    }
    if (name == "--no-crashes") {
      arguments.options.crashes = false;
      continue;
    }
    if (name == "--set-back") {
      arguments.options.set_back = true;
      continue;
    }
    if (name == "--losses") {
      arguments.options.losses = true;
      continue;
    }
    if (name == "--refreshes") {
      arguments.options.refreshes = true;
      continue;
    }
    if (i + 1 == given.size()) return false;
    const auto value = given[++i];
    std::uint64_t number = 0;
    if (name == "--module") {
      arguments.module = value;
    } else if (name == "--record") {
      arguments.record = value;
    } else if (!read_number(value, number)) {
      return false;
    } else if (name == "--seeds") {
      arguments.seeds = number;
    } else if (name == "--jobs" && number > 0) {
      arguments.jobs = number;
    } else if (name == "--again" && number > 0) {
      arguments.again = number;
    } else if (name == "--first") {
      arguments.first = number;
    } else if (name == "--seed") {
      arguments.first = number;
      arguments.seeds = 1;
    } else if (name == "--outages") {
      arguments.options.outages = number;
    } else if (name == "--members" && number > 0) {
      arguments.options.members = number;
    } else {
      return false;
    }
  }
  return true;
}

// Of all processes that share the seeds.
struct Counts {
  std::atomic<std::uint64_t> failed{0}, runs{0}, restarts{0}, words{0}, seconds{0};
};

std::string form(const plan::simulator::Plans& plans, std::uint64_t seed, const Arguments& arguments, Counts& counts) {
  const Formation one = form_cluster(plans, seed, arguments.options, arguments.trace ? &std::cout : nullptr);
  counts.runs += one.runs;
  counts.restarts += one.restarts;
  counts.words += one.words;
  counts.seconds += static_cast<std::uint64_t>(one.time.count() / 1000);
  if (!arguments.record.empty() && !(std::ofstream(arguments.record) << one.record << "\n")) {
    throw std::runtime_error("cannot write " + arguments.record);
  }
  if (one.problem.empty() && seed % arguments.again == 0 && form_cluster(plans, seed, arguments.options).trace_hash != one.trace_hash) {
    return "two runs of the seed differ";
  }
  return one.problem;
}

std::string search(const plan::simulator::Plans& plans, std::uint64_t seed, const Arguments& arguments, Counts& counts) {
  const auto one = find_way_out(plans, seed, arguments.options.members, arguments.trace ? &std::cout : nullptr);
  counts.runs += one.runs;
  counts.words += one.deeds;
  return one.problem;
}

// Every `jobs`th seed, from the one of this job on.
void simulate(const plan::simulator::Plans& plans, const Arguments& arguments, std::uint64_t job, Counts& counts) {
  for (std::uint64_t seed = arguments.first + job; seed < arguments.first + arguments.seeds; seed += arguments.jobs) {
    const std::string problem = (arguments.ways_out ? search : form)(plans, seed, arguments, counts);
    if (problem.empty()) continue;
    ++counts.failed;
    std::cout << "seed " + std::to_string(seed) + ": " + problem + "\n" << std::flush;
  }
}

// False when one of them ended otherwise than by its last seed.
bool share(const plan::simulator::Plans& plans, const Arguments& arguments, Counts& counts) {
  std::vector<pid_t> children;
  for (std::uint64_t job = 1; job < arguments.jobs; ++job) {
    const pid_t child = ::fork();
    if (child < 0) throw std::runtime_error("cannot fork");
    if (child == 0) {
      int code = 0;
      try {
        simulate(plans, arguments, job, counts);
      } catch (const std::exception& bug) {
        std::cerr << "plan-simulator: " << bug.what() << "\n";
        code = 1;
      }
      ::_exit(code);
    }
    children.push_back(child);
  }
  simulate(plans, arguments, 0, counts);
  return std::all_of(children.begin(), children.end(), [](pid_t child) {
    int status = 0;
    return ::waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 0;
  });
}

int simulate(const Arguments& arguments) {
  const auto plans = plan::simulator::load_plans(arguments.module);
  if (!plans) {
    std::cerr << "plan-simulator: " << plans.error().message << "\n";
    return 2;
  }
  const auto begin = std::chrono::steady_clock::now();
  void* const memory = ::mmap(nullptr, sizeof(Counts), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) throw std::runtime_error("no memory to share");
  Counts& counts = *new (memory) Counts;
  const bool whole = share(*plans, arguments, counts);
  std::cout << arguments.seeds << " seeds, " << counts.failed << " failed; " << counts.runs << " agent runs, ";
  if (arguments.ways_out) {
    std::cout << counts.words << " deeds of an operator, in ";
  } else {
    std::cout << counts.restarts << " restarts of a cluster, " << counts.words << " words of an operator, " << counts.seconds
              << " virtual seconds, in ";
  }
  std::cout << std::chrono::duration_cast<std::chrono::minutes>(std::chrono::steady_clock::now() - begin).count() << " minutes\n";
  return whole && counts.failed == 0 ? 0 : 1;
}

int list_transitions() {
  const auto found = plan::simulator::recorded_transitions(std::cin);
  if (!found) {
    std::cerr << "plan-simulator: " << found.error().message << "\n";
    return 1;
  }
  for (const std::string& transition : *found) std::cout << transition << "\n";
  return 0;
}

}  // namespace

int main(int count, char** values) {
  const std::vector<std::string_view> given(values + 1, values + count);
  if (given.size() == 1 && (given[0] == "--help" || given[0] == "-h")) {
    std::cout << kUsage;
    return 0;
  }
  if (given.size() == 1 && given[0] == "--transitions") return list_transitions();
  if (!given.empty() && given[0] == "--explore") {
    const auto begin = std::chrono::steady_clock::now();
    return plan::simulator::explore_command({given.begin() + 1, given.end()}, [begin] {
      return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    }, std::cout);
  }
  Arguments arguments;
  if (!read_arguments(given, arguments)) {
    std::cerr << kUsage;
    return 2;
  }
  try {
    return simulate(arguments);
  } catch (const std::exception& bug) {
    std::cerr << "plan-simulator: " << bug.what() << "\n";
    return 1;
  }
}
