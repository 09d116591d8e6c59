// galera-watch: its command line.
#include <malloc.h>

#include <charconv>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/openssl.h"
#include "transport/client.h"
#include "watch/recovery/gcache_file.h"
#include "watch/recovery/saved_view.h"
#include "watch/service.h"
#include "watch/sql/client_probe.h"
#include "watch/sql/database.h"
#include "watch/system/log.h"
#include "watch/writer/stop_notice.h"

namespace {

constexpr int kWrongUse = 2;

constexpr std::string_view kUsage =
    "Usage: galera-watch [OPTION]...\n"
    "\n"
    "Watches the database server of this member of a Galera cluster, keeps the orchestrator informed between agent runs,\n"
    "and starts an agent run when the orchestrator asks for one.\n"
    "\n"
    "  --no-agent-runs                 only inform the orchestrator, start no agent runs\n"
    "  --health-port PORT              answer health checks of load balancers: 200 when Synced and open to clients, else 503\n"
    "  --health-address ADDRESS        answer them only on this IP address\n"
    "                                  the path /writer has 200 on one member of the cluster\n"
    "  --handover-timeout SECONDS      how long a handover may keep new clients waiting (default: 3)\n"
    "  --available-when-donor          200 also while the member is a donor, or desynced\n"
    "  --unavailable-when-read-only    503 while the server is read-only\n"
    "  --reserve-writer                be the writer only while no other member can\n"
    "  --hand-over                     before the server stops: if it is the writer, give it up to 10 seconds to hand over\n"
    "  --await-peer                    before the server starts: wait if Galera would restore a cluster that lacks writes\n"
    "  --probe PID                     check once whether this server serves a client: prints served, refused or unknown\n"
    "  --gcache-end FILE               print the last seqno in the gcache of a server that has crashed, if that is known\n"
    "  --cards DIRECTORY               where agent runs write the watcher's settings (default: /var/lib/galera-watch)\n"
    "  --version                       print the version and exit\n"
    "  --help                          print this help and exit\n";

int wrong_use(const std::string& what) {
  std::cerr << "galera-watch: " << what << "\nTry 'galera-watch --help'.\n";
  return kWrongUse;
}

template <class Number>
std::optional<Number> read_positive(std::string_view text) {
  Number number = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && rest == text.data() + text.size() && number > 0 ? std::optional(number) : std::nullopt;
}

// A small program stays small: one heap for all threads, of which the unused end is given back.
void limit_memory() {
  mallopt(M_ARENA_MAX, 1);
  mallopt(M_TRIM_THRESHOLD, 64 * 1024);
}

int probe_once(int pid, const std::string& directory) {
  using namespace plan::watch;
  const Answer answer = Database().ask(pid);
  ClientCheck check{.reason = "the server is not Synced, has no free connection, or does not answer root"};
  if (const auto target = probe_target(pid, answer)) check = ClientProbe(directory).run(*target).client;
  else if (answer.local_state == "Synced" && answer.rejects_queries) check = {.verdict = Verdict::refused, .reason = "it rejects queries"};
  std::cout << name_of(check.verdict) << (check.reason.empty() ? "" : ": ") << check.reason << '\n';
  return check.verdict == Verdict::served ? 0 : 1;
}

int print_gcache_end(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  const auto seqno = plan::watch::end_of_crashed_gcache(file);
  if (seqno) std::cout << *seqno << '\n';
  return seqno ? 0 : 1;
}

int hand_over(const plan::watch::Options& options) {
  if (plan::watch::hand_over_before_stop(options.watcher.runs)) return 0;
  plan::watch::say(plan::watch::Level::warning, "the writer has not handed over, so the stop cuts its transactions");
  return 1;
}

int await_peer(const std::string& components_file) {
  plan::watch::await_peer_of_view(components_file, plan::watch::galera_listens,
                                  [] { std::this_thread::sleep_for(std::chrono::milliseconds(500)); });
  return 0;
}

int run(const plan::watch::Options& options) {
  plan::transport::initialize();
  const auto done = plan::watch::run_service(options);
  if (done) return 0;
  plan::watch::say(plan::watch::Level::error, plan::watch::text_of(done.error()));
  return 1;
}

}  // namespace

int main(int argc, char** argv) {
  limit_memory();
  plan::initialize_openssl();
  std::signal(SIGPIPE, SIG_IGN);
  setenv("HOME", "/root", 0);   // where root's option files are
  plan::watch::Options options;
  std::optional<int> probed;
  bool hands_over = false;
  bool awaits_peer = false;
  const std::vector<std::string_view> words(argv + 1, argv + argc);
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view word = words[i];
    const bool has_value = i + 1 < words.size();
    if (word == "--help" || word == "-h") {
      std::cout << kUsage;
      return 0;
    }
    if (word == "--version") {
      std::cout << "galera-watch " << PLAN_VERSION << '\n';
      return 0;
    }
    if (word == "--gcache-end" && has_value) return print_gcache_end(std::string(words[i + 1]));
    if (word == "--no-agent-runs") {
      options.watcher.agent_runs = false;
    } else if (word == "--available-when-donor") {
      options.rules.when_donor = true;
    } else if (word == "--unavailable-when-read-only") {
      options.rules.when_read_only = false;
    } else if (word == "--reserve-writer") {
      options.rules.reserve_writer = true;
    } else if (word == "--hand-over") {
      hands_over = true;
    } else if (word == "--await-peer") {
      awaits_peer = true;
    } else if (word == "--probe" && has_value) {
      probed = read_positive<int>(words[++i]);
      if (!probed) return wrong_use("'" + std::string(words[i]) + "' is not a process ID");
    } else if (word == "--handover-timeout" && has_value) {
      const auto seconds = words[++i] == "0" ? std::optional(0) : read_positive<int>(words[i]);
      if (!seconds) return wrong_use("'" + std::string(words[i]) + "' is not a number of seconds");
      options.handover_timeout = std::chrono::seconds(*seconds);
    } else if (word == "--cards" && has_value) {
      options.cards = words[++i];
    } else if (word == "--health-address" && has_value) {
      options.health_address = words[++i];
    } else if (word == "--health-port" && has_value) {
      options.health_port = read_positive<std::uint16_t>(words[++i]);
      if (!options.health_port) return wrong_use("'" + std::string(words[i]) + "' is not a TCP port");
    } else {
      return wrong_use("unknown argument '" + std::string(word) + "', or its value is missing");
    }
  }
  if (hands_over) return hand_over(options);
  if (probed) return probe_once(*probed, options.cards);
  options.watcher.probe = options.cards;
  options.watcher.components = options.cards + "/" + std::string(plan::watch::kComponentsFile);
  if (awaits_peer) return await_peer(options.watcher.components);
  options.watcher.status = "/var/lib/galera-member/status";
  return run(options);
}
