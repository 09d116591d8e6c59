#include "unit/fit.h"

#include <absl/time/time.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>

#include "base/files.h"
#include "datadir/coordinator_log.h"
#include "datadir/grastate.h"
#include "datadir/lasting_settings.h"
#include "datadir/lines.h"
#include "datadir/server_program.h"
#include "datadir/view.h"
#include "unit/environment.h"
#include "unit/server_settings.h"

namespace plan::unit {
namespace {

// There as long as the directory is being initialised
constexpr std::string_view kUnfinished = ".galera-fit";
// A folder with such a name is no schema to mariadbd.
constexpr std::string_view kAsidePrefix = "#sql-before-";

bool has_unrenamed_view(const datadir::DataFiles& files) {
  return datadir::parse_view(files.text(datadir::kNewView).value_or("")).is_complete();
}

// With such a file Galera gives the server a name of zeros.
bool has_empty_view(const datadir::DataFiles& files) {
  const auto view = files.text(datadir::kView);
  return view && !has_unrenamed_view(files) && datadir::parse_view(*view).members.empty();
}

void create_private_folder(const std::filesystem::path& path) {
  if (::mkdir(path.c_str(), 0700) != 0) throw datadir::FileError("create", path);
}

void remove_leftovers(const datadir::Directory& datadir, const datadir::Options& options) {
  const datadir::DataFiles files = datadir::read_data_files(datadir);
  // Enterprise Linux's unit starts no server on files without system tables, which is what a broken transfer leaves:
  // the member could not take another one. A folder is enough for it.
  if (files.has(datadir::kGrastate) && !files.has("mysql") &&
      read_file(variable("GALERA_UNIT_FILE")).value_or("").find("prepare-db-dir") != std::string::npos) {
    create_private_folder(datadir.path() / "mysql");
  }
  if (const auto log = datadir::unused_coordinator_log(datadir, options)) {
    datadir.remove(*log);
    say("removed " + (datadir.path() / *log).string() +
        ": it lists no transaction, and mariadbd would not start with it");
  }
  if (has_unrenamed_view(files)) datadir.rename(datadir::kNewView, datadir::kView);
  if (has_empty_view(files)) {
    datadir.remove(datadir::kKeptView);  // it is of an older component
    datadir.remove(datadir::kView);
    say("removed " + (datadir.path() / datadir::kView).string() + ": it lists no member");
  }
}

// What belongs to a cluster, came from a snapshot or has a schema is never recreated.
bool holds_data(const datadir::Directory& datadir, const datadir::DataFiles& files) {
  if (files.has(datadir::kSnapshot) || files.has("galera-snapshot-begun")) return true;
  // A first start that failed leaves the zero UUID.
  const auto grastate = files.text(datadir::kGrastate);
  if (grastate && !datadir::parse_grastate(*grastate).has_zero_uuid) return true;
  return std::ranges::any_of(files.entries, [&](const auto& entry) {
    const std::string& name = entry.first;
    if (name == "mysql" || name == "performance_schema" || name == "sys" || name == "lost+found") return false;
    return !name.starts_with('.') && !name.starts_with(kAsidePrefix) &&
           datadir::Directory(datadir.path() / name).exists();
  });
}

Words contents_of(const datadir::Directory& datadir) {
  Words names = datadir.names();
  std::erase_if(names, [](const std::string& name) {
    return name == "lost+found" || name == kUnfinished || name.starts_with(kAsidePrefix) ||
           (name.starts_with("debian-") && name.ends_with(".flag"));
  });
  return names;
}

void put_contents_aside(const datadir::Directory& datadir, const std::string& reason) {
  const auto aside =
      datadir.path() / (std::string(kAsidePrefix) +
                        absl::FormatTime("%Y%m%d-%H%M%S", absl::FromTimeT(std::time(nullptr)), absl::LocalTimeZone()));
  create_private_folder(aside);
  for (const std::string& name : contents_of(datadir)) std::filesystem::rename(datadir.path() / name, aside / name);
  say(reason + ": moved its contents to " + aside.string());
}

std::string own_account() {
  const passwd* account = ::getpwuid(::geteuid());
  return account != nullptr ? account->pw_name : std::to_string(::geteuid());
}

// For a directory without data. `server`: the program, and the choice of its option files.
bool prepare_to_initialise(const datadir::Directory& datadir, const datadir::DataFiles& files, const Words& server,
                           const datadir::Options& options) {
  const std::string path = datadir.path();
  // A member that joins gets its system tables from its donor, but the first one needs its own.
  if (!files.has("mysql") && ::access(token_file().c_str(), F_OK) == 0) {
    if (::access(path.c_str(), W_OK) != 0)
      throw Failure("cannot initialise " + path + ": make " + own_account() + " its owner");
    if (!contents_of(datadir).empty()) put_contents_aside(datadir, path + " has no system tables");
    return true;
  }
  // The package has initialised the directory before the configuration was written.
  if (!datadir::has_lasting_setting(options)) return false;
  // The first server that runs on a directory writes this file, and may have got accounts.
  if (!files.has("multi-master.info")) return true;
  const Finished trial =
      run(server + Words{"--bootstrap", "--disable-log-error", "--wsrep-on=OFF", "--wsrep-provider=none"});
  if (trial.ok() || !datadir::refuses_for_lasting_setting(trial.output)) return false;
  put_contents_aside(
      datadir, "mariadbd refuses " + path + ", which has no user schemas and was initialised with different settings");
  return true;
}

void initialise(const datadir::Directory& datadir, const Words& option_files) {
  const std::string path = datadir.path();
  datadir.write(kUnfinished, "");
  say("recreating " + path + " with the server's current settings");
  for (const std::string& name : contents_of(datadir)) std::filesystem::remove_all(datadir.path() / name);
  const Finished installation =
      run(Words{"mariadb-install-db"} + option_files +
          Words{"--rpm", "--cross-bootstrap", "--disable-log-bin", "--skip-test-db", "--datadir=" + path,
                "--auth-root-socket-user=" + own_account(), "--wsrep-on=OFF", "--wsrep-provider=none"});
  if (!installation.ok()) {
    int shown = 0;
    for (const std::string& line : datadir::lines_of(installation.output)) {
      if (line.find("ERROR") != std::string::npos && ++shown <= 3) say(line);
    }
    throw Failure("mariadb-install-db failed on " + path + " with these settings");
  }
  datadir.sync_file_system();
  datadir.remove(kUnfinished);
}

}  // namespace

void fit_datadir(const Words& arguments) {
  Words option_files = arguments;
  std::erase_if(option_files, [](const std::string& argument) { return !datadir::chooses_option_files(argument); });
  const std::string program = server_program();
  const datadir::Options options = ask_options(program, option_files);
  const datadir::Directory datadir(datadir::datadir_of(program, options));
  if (!datadir.exists()) return;
  become_owner_of(datadir);
  remove_leftovers(datadir, options);
  const datadir::DataFiles files = datadir::read_data_files(datadir);
  if (holds_data(datadir, files)) return;
  if (files.has(kUnfinished) || prepare_to_initialise(datadir, files, Words{program} + option_files, options)) {
    initialise(datadir, option_files);
  }
}

Words describe_leftovers(const datadir::Directory& datadir, const datadir::Options& options,
                         datadir::DataFiles& files) {
  Words actions;
  if (const auto log = datadir::unused_coordinator_log(datadir, options)) {
    actions.push_back("remove " + *log + ", which lists no transaction");
  }
  if (has_unrenamed_view(files)) actions.emplace_back("rename gvwstate.dat.tmp, as Galera was about to");
  if (has_empty_view(files)) {
    actions.emplace_back("remove gvwstate.dat, which lists no member");
    for (const std::string_view name : {datadir::kView, datadir::kKeptView}) files.entries.erase(std::string(name));
  }
  return actions;
}

}  // namespace plan::unit
