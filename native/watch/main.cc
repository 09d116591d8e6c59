// galera-watch: its command line.
#include <malloc.h>

#include <csignal>
#include <cstdlib>
#include <iostream>
#include <limits>
#include <optional>
#include <string>
#include <thread>

#include <CLI/CLI.hpp>

#include "base/openssl.h"
#include "transport/client.h"
#include "watch/health/port_check.h"
#include "watch/recovery/saved_view.h"
#include "watch/service.h"
#include "watch/sql/client_probe.h"
#include "watch/sql/database.h"
#include "watch/system/log.h"
#include "watch/writer/binlog_filters.h"
#include "watch/writer/stop_notice.h"

namespace {

constexpr int kWrongUse = 2;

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

int hand_over(const plan::watch::Options& options) {
  if (plan::watch::hand_over_before_stop(options.watcher.runs)) return 0;
  plan::watch::say(plan::watch::Level::warning, "the writer has not handed over, so the stop cuts its transactions");
  return 1;
}

int await_peer(const plan::watch::Options& options) {
  plan::watch::await_peer_of_view(options.watcher.components, plan::watch::galera_listens,
                                  [] { std::this_thread::sleep_for(std::chrono::milliseconds(500)); });
  plan::transport::initialize();
  plan::watch::await_open_port(options.cards, options.watcher.status, [] { return plan::watch::server_options(0); });
  return 0;
}

int run(const plan::watch::Options& options) {
  plan::transport::initialize();
  const auto done = plan::watch::run_service(options);
  if (done) return 0;
  plan::watch::say(plan::watch::Level::error, plan::watch::text_of(done.error()));
  return 1;
}

struct Arguments {
  plan::watch::Options options;
  bool hands_over = false;
  bool awaits_peer = false;
  std::optional<int> probed;
};

// Returns the exit code if the program is to end: after --help, --version or a mistake.
std::optional<int> parse(int argc, char** argv, Arguments& arguments) {
  constexpr int kMaxInt = std::numeric_limits<int>::max();
  auto& options = arguments.options;
  CLI::App app("Watches the database server of this member of a Galera cluster, keeps the orchestrator informed between agent runs,\n"
               "and starts an agent run when the orchestrator asks for one.", "galera-watch");
  app.set_version_flag("--version", "galera-watch " PLAN_VERSION);
  app.option_defaults()->take_last();
  app.add_flag_callback("--no-agent-runs", [&] { options.watcher.agent_runs = false; }, "Only inform the orchestrator, start no agent runs");
  app.add_option("--health-port", options.health_port,
                 "Answer health checks of load balancers: 200 when Synced and open to clients, else 503.\n"
                 "The path /writer has 200 on one member of the cluster")
      ->option_text("PORT")->check(CLI::Range(1, 65535));
  app.add_option("--health-address", options.health_address, "Answer them only on this IP address")->option_text("ADDRESS");
  app.add_option_function<int>("--handover-timeout", [&](int seconds) { options.handover_timeout = std::chrono::seconds(seconds); },
                               "How long a handover may keep new clients waiting (default: 3)")
      ->option_text("SECONDS")->check(CLI::Range(0, kMaxInt));
  app.add_flag("--available-when-donor", options.rules.when_donor, "200 also while the member is a donor, or desynced");
  app.add_flag_callback("--unavailable-when-read-only", [&] { options.rules.when_read_only = false; }, "503 while the server is read-only");
  app.add_flag("--reserve-writer", options.rules.reserve_writer, "Be the writer only while no other member can");
  app.add_flag("--hand-over", arguments.hands_over, "Before the server stops: if it is the writer, give it up to 10 seconds to hand over");
  app.add_flag("--await-peer", arguments.awaits_peer, "Before the server starts: wait if Galera would restore a cluster that lacks writes,\n"
               "or if no other member reaches port 4568");
  app.add_option("--probe", arguments.probed, "Check once whether this server serves a client: prints served, refused or unknown")
      ->option_text("PID")->check(CLI::Range(1, kMaxInt));
  app.add_option("--cards", options.cards, "Where agent runs write the watcher's settings (default: " + options.cards + ")")
      ->option_text("DIRECTORY");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& problem) {
    return app.exit(problem) == 0 ? 0 : kWrongUse;
  }
  return std::nullopt;
}

}  // namespace

int main(int argc, char** argv) {
  limit_memory();
  plan::initialize_openssl();
  std::signal(SIGPIPE, SIG_IGN);
  setenv("HOME", "/root", 0);   // where root's option files are
  Arguments arguments;
  if (const auto code = parse(argc, argv, arguments)) return *code;
  auto& options = arguments.options;
  if (arguments.probed) return probe_once(*arguments.probed, options.cards);
  if (arguments.hands_over) return hand_over(options);
  options.watcher.probe = options.cards;
  options.watcher.components = options.cards + "/" + std::string(plan::watch::kComponentsFile);
  options.watcher.status = "/var/lib/galera-member/status";
  if (arguments.awaits_peer) return await_peer(options);
  return run(options);
}
