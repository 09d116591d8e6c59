// galera-unit: its command line. Most commands pass their arguments on to mariadbd, so it has no options of its own.
#include <unistd.h>

#include <cstdlib>
#include <iostream>

#include "datadir/listener.h"
#include "datadir/server_program.h"
#include "datadir/system_tables.h"
#include "unit/environment.h"
#include "unit/explain.h"
#include "unit/failed_transfers.h"
#include "unit/fit.h"
#include "unit/recovery.h"
#include "unit/running_server.h"
#include "unit/self_signed.h"
#include "unit/server_settings.h"
#include "unit/start.h"

namespace plan::unit {
namespace {

constexpr std::string_view kUsage = R"(Usage: galera-unit COMMAND

For operators:
  explain [ARGUMENT...]       say what a start of mariadbd with these arguments would do, and why; changes nothing

For MariaDB's unit:
  fit [ARGUMENT...]           make the data directory fit for a start
  start [ARGUMENT...]         start mariadbd, or refuse to
  record-version              tell mariadb-upgrade which version has written the system tables
  ready PID                   record that the server has started
  stopping [PID]              keep the server's last component
  stopped                     record a failed state transfer

For agent runs and the unit's scripts:
  recover PROGRAM ARGUMENT... run a crash recovery, and end it if it spins
  certificate [ARGUMENT...]   print the self-signed certificate's file if a start would offer it to clients
  program                     print the path of mariadbd
  socket PID                  print the socket of a running server
)";

int record_version() {
  const std::string program = server_program();
  const datadir::Directory datadir(datadir::datadir_of(program, ask_options(program, {})));
  become_owner_of(datadir);
  datadir::record_version(datadir);
  return 0;
}

int print(const std::optional<std::string>& line) {
  if (line) std::cout << *line << '\n';
  return 0;
}

std::optional<std::string> offered_certificate(const Words& arguments) {
  const std::string program = server_program();
  auto file = self_signed_file();
  return file && wants_self_signed(ask_settings(program, arguments), ask_options(program, arguments)) ? file
                                                                                                      : std::nullopt;
}

int run_command(const std::string& command, const Words& rest, const std::filesystem::path& scripts) {
  if (command == "explain") return explain_start(rest, std::cout) ? 0 : 1;
  if (command == "start") start_server(rest, scripts);
  if (command == "record-version") return record_version();
  if (command == "program") return print(server_program());
  if (command == "certificate") return print(offered_certificate(rest));
  if (command == "socket" && rest.size() == 1) return print(datadir::server_socket(std::stoi(rest[0])));
  if (command == "recover" && !rest.empty()) {
    return run_recovery(rest, [](std::string_view log) { std::cout << log << std::flush; });
  }
  if (command == "fit") {
    fit_datadir(rest);
  } else if (command == "ready" && rest.size() == 1) {
    forget_failed_transfers();
    mark_ready(rest[0]);
  } else if (command == "stopping" && rest.size() <= 1) {
    if (!rest.empty()) mark_stopping(rest[0]);  // after a crash there is no server
  } else if (command == "stopped") {
    variable("SERVICE_RESULT") == "success" ? forget_failed_transfers() : record_failed_transfer();
  } else {
    (command == "--help" ? std::cout : std::cerr) << kUsage;
    return command == "--help" ? 0 : 2;
  }
  return 0;
}

}  // namespace
}  // namespace plan::unit

int main(int argc, char** argv) {
  using namespace plan::unit;
  const Words words(argv, argv + argc);
  const std::string command = argc > 1 ? words[1] : "";
  // The unit passes on the home of mysql, and root must not read an option file there. A server that runs as root may.
  if (::geteuid() == 0 && command != "start" && command != "recover") ::setenv("HOME", "/nonexistent", 1);
  try {
    return run_command(command, Words(words.begin() + std::min(argc, 2), words.end()),
                       std::filesystem::absolute(words[0]).parent_path());
  } catch (const Failure& failure) {
    say(failure.what());
  } catch (const std::exception& error) {
    const bool is_start = command == "start" || command == "fit" || command == "explain";
    say(error.what() + std::string(is_start ? ". mariadbd is not started" : "") +
        ": check that the file system has room and is writable, and who owns the file");
  }
  // After a lower exit code of ExecCondition, systemd would skip the start instead of failing it.
  return command == "fit" ? 255 : 1;
}
