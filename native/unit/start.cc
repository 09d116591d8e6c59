#include "unit/start.h"

#include <cstdlib>

#include "base/files.h"
#include "datadir/position.h"
#include "unit/donors.h"
#include "unit/environment.h"
#include "unit/failed_transfers.h"
#include "unit/recovery.h"
#include "unit/repairs.h"

namespace plan::unit {
namespace {

Recovery recover_position(const std::string& program, const Words& arguments) {
  std::string log;
  const int code = run_recovery(Words{program} + arguments + Words{"--disable-log-error", "--wsrep_recover"},
                                [&](std::string_view more) { log += more; });
  const auto position = datadir::recovered_position(log);
  if (code == 0 && (position || log.find("skipping position recovery") != std::string::npos))
    return {.position = position};
  show_log(log);
  return {.has_failed = true};
}

void prepare_transfer_scripts(const StartFacts& facts, const std::filesystem::path& scripts) {
  // Scripts with the function openssl_getCN need no help.
  const auto script = find_in_path("wsrep_sst_rsync");
  if (script && read_file(*script).value_or("").find("openssl_getCN") == std::string::npos && find_in_path("openssl")) {
    ::setenv("OPENSSL_BINARY", (scripts / "openssl-for-sst").c_str(), 1);
  }
  // The wrappers in sst/ must come first. mariadbd puts its own folders in front, unless PATH has them in its spelling.
  std::string path = (scripts / "sst:").string();
  if (std::string base = facts.settings.value("basedir"); !base.empty()) {
    if (base.ends_with('/')) base.pop_back();
    path += base + "//bin:" + base + "/bin:";
  }
  path += std::filesystem::path(facts.program).parent_path().string() + "/:" + variable("PATH");
  ::setenv("PATH", path.c_str(), 1);
}

}  // namespace

std::variant<Refusal, Start> reach_decision(StartFacts& facts, const std::function<void(const Words&)>& recover) {
  for (;;) {
    const Decision decision = decide_start(facts);
    if (const auto* refusal = std::get_if<Refusal>(&decision)) return *refusal;
    if (const auto* start = std::get_if<Start>(&decision)) return *start;
    if (const auto* recovery = std::get_if<NeedsRecovery>(&decision)) recover(recovery->arguments);
    if (std::holds_alternative<NeedsLocalTables>(decision)) {
      facts.local_tables = find_local_tables(datadir::Directory(facts.datadir));
    }
    if (std::holds_alternative<NeedsWatchers>(decision)) {
      facts.watchers_answers = ask_watchers(facts.settings.value("wsrep-cluster-address"));
    }
  }
}

void start_server(const Words& arguments, const std::filesystem::path& scripts) {
  ::unsetenv("BASH_ENV");  // the unit sets it for debian-start only
  if (!read_token()) wait_after_failed_transfers();
  StartFacts facts = read_start_facts(arguments);
  const auto decision = reach_decision(facts, [&](const Words& for_recovery) {
    const Recovery recovery = recover_position(facts.program, for_recovery);
    // A recovery may take hours, in which the plan can hold the member or take its grant back.
    facts = read_start_facts(arguments);
    facts.recovery = recovery;
  });
  if (const auto* refusal = std::get_if<Refusal>(&decision)) {
    if (!facts.settings.is_accepted()) show_log(facts.settings.errors);
    say(refusal->message);
    for (const Step& mark : refusal->marks) carry_out(mark, facts, Way::join, scripts);
    std::exit(1);
  }
  const auto& start = std::get<Start>(decision);
  for (const Step& step : start.steps) carry_out(step, facts, start.way, scripts);
  for (const std::string& notice : start.notices) say(notice);
  for (const auto& [name, value] : start.variables) ::setenv(name.c_str(), value.c_str(), 1);
  prepare_transfer_scripts(facts, scripts);
  execute(Words{facts.program} + start.arguments);
}

}  // namespace plan::unit
