#include "unit/environment.h"

#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <cstdlib>

#include "base/files.h"
#include "datadir/data_files.h"
#include "datadir/server_program.h"

namespace plan::unit {

// Agent runs find these lines in the journal by their prefix.
void say(std::string_view message) { show_log("start-mariadbd: " + std::string(message) + "\n"); }

// A log that cannot be written must not prevent a start.
void show_log(std::string_view lines) { [[maybe_unused]] const bool is_written = write_all(STDERR_FILENO, lines); }

std::string variable(const char* name, std::string_view otherwise) {
  const char* value = std::getenv(name);
  return std::string(value != nullptr && *value != '\0' ? value : otherwise);
}

std::filesystem::path state_directory() { return variable("GALERA_STATE_DIR", "/var/lib/galera-member"); }

std::filesystem::path run_directory() { return variable("GALERA_RUN_DIR", "/run/galera-member"); }

std::filesystem::path token_file() { return state_directory() / "token/bootstrap"; }

// A security policy that hides the file must not prevent every start.
bool is_held() {
  struct stat status {};
  return ::lstat((state_directory() / "released").c_str(), &status) != 0 && errno == ENOENT;
}

std::string host_name() {
  utsname system{};
  ::uname(&system);
  return system.nodename;
}

std::string intact_folder() { return std::string(datadir::kIntactPrefix) + host_name(); }

std::string server_program() {
  if (std::string own = variable("GALERA_MARIADBD"); !own.empty()) return own;
  if (auto found = datadir::find_server_program(variable("GALERA_UNIT_FILE"))) return *std::move(found);
  throw Failure("mariadbd is not installed on this node");
}

void become_owner_of(const datadir::Directory& directory) {
  if (::geteuid() != 0 || !directory.exists() || directory.owner().user == 0) return;
  const passwd* account = ::getpwuid(directory.owner().user);
  if (account == nullptr) {
    throw Failure("the owner of " + directory.path().string() + " has no account: give the directory to mysql");
  }
  const FileOwner owner{account->pw_uid, account->pw_gid};
  if (::initgroups(account->pw_name, owner.group) != 0 || ::setgid(owner.group) != 0 || ::setuid(owner.user) != 0) {
    throw datadir::FileError("become the owner of", directory.path());
  }
}

}  // namespace plan::unit
