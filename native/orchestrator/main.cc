// plan-orchestrator: the command line of the daemon.
#include <csignal>
#include <iostream>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>

#include "base/openssl.h"
#include "orchestrator/commands/backup.h"
#include "orchestrator/daemon.h"
#include "orchestrator/log_sink.h"
#include "orchestrator/version.h"

namespace {

constexpr int kFailed = 1;
constexpr int kWrongUse = 2;   // of the command line or the configuration: starting it again would not help

struct Arguments {
  std::string config = "/etc/plan-orchestrator/orchestrator.yaml";
  bool check = false;
  bool force = false;
  std::string command;   // backup, restore, move-store; "" runs the daemon
  std::string operand;   // a file, or a kind of store
};

// Returns the exit code if the program is to end: after --help, --version or a mistake.
std::optional<int> parse(int argc, char** argv, Arguments& arguments) {
  CLI::App app("Runs the plans of the declared clusters and exchanges messages with their members.", "plan-orchestrator");
  app.set_version_flag("--version", "plan-orchestrator " + std::string(plan::orchestrator::kVersion));
  app.footer("SIGHUP reloads configuration, certificates and clusters; SIGTERM stops the daemon. See plan-orchestrator(8).");
  app.fallthrough()->require_subcommand(0, 1);
  app.add_option("--config", arguments.config, "Configuration (default: " + arguments.config + ")")->option_text("FILE")->take_last();
  auto* check = app.add_flag("--check-config", arguments.check, "Validate the configuration, certificates and declared clusters, and exit");
  const auto add_command = [&](const std::string& name, const std::string& about, const std::string& operand, const std::string& force) {
    auto* command = app.add_subcommand(name, about)->excludes(check)->callback([&arguments, name] { arguments.command = name; });
    command->add_flag("--force", arguments.force, force);
    return command->add_option(operand, arguments.operand)->required();
  };
  add_command("backup", "Copy the store to a file; with SQLite the daemon must be running", "FILE", "Overwrite FILE");
  add_command("restore", "Replace the store with a backup; with SQLite the daemon must be stopped", "FILE",
              "Also replace a store in PostgreSQL that was moved away");
  add_command("move-store", "Move the store to PostgreSQL or to SQLite, and close the other one", "KIND",
              "Replace another store in PostgreSQL, or move a closed one; counts as a restore")
      ->check(CLI::IsMember({"postgresql", "sqlite"}));
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& problem) {
    return app.exit(problem) == 0 ? 0 : kWrongUse;
  }
  return std::nullopt;
}

int run(const Arguments& arguments) {
  const auto log = plan::orchestrator::standard_error_sink();
  if (arguments.check) return plan::orchestrator::check_config(arguments.config, log) ? 0 : kWrongUse;
  const auto done = plan::orchestrator::run_daemon(arguments.config, log);
  if (done) return 0;
  const auto& error = done.error();
  log({.level = plan::orchestrator::LogLevel::error, .message = plan::orchestrator::text_of(error)});
  const bool config = error.code.starts_with("config.") || error.code.starts_with("tls.") ||
                      error.code == "listen.address" || error.code == "store.newer" || error.code == "store.moved";
  return config ? kWrongUse : kFailed;
}

plan::Result<std::string> run_command(const plan::orchestrator::Config& config, const Arguments& arguments) {
  if (arguments.command == "backup") return back_up(config, arguments.operand, arguments.force);
  if (arguments.command == "restore") return restore(config, arguments.operand, arguments.force);
  return arguments.operand == "sqlite" ? move_to_sqlite(config, arguments.force) : move_to_postgres(config, arguments.force);
}

// Says what was done, or what went wrong.
int copy_store(const Arguments& arguments) {
  const auto config = plan::orchestrator::read_config(arguments.config);
  const auto done = config ? run_command(*config, arguments) : config.error();
  if (done) {
    std::cout << *done;
    return 0;
  }
  std::cerr << "plan-orchestrator: " << plan::orchestrator::text_of(done.error()) << '\n';
  return config ? kFailed : kWrongUse;
}

}  // namespace

int main(int argc, char** argv) {
  plan::initialize_openssl();
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGHUP, SIG_IGN);   // until the daemon is up: it reads everything anyway
  Arguments arguments;
  if (const auto code = parse(argc, argv, arguments)) return *code;
  return arguments.command.empty() ? run(arguments) : copy_store(arguments);
}
