#include "watch/sql/accounts.h"

#include <array>
#include <filesystem>
#include <fstream>
#include <random>
#include <set>
#include <string_view>
#include <system_error>

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <fcntl.h>
#include <openssl/sha.h>
#include <sys/file.h>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

constexpr std::size_t kPasswordLength = 64;
// strict_password_validation refuses a hash with these errors.
constexpr unsigned kCreateRefused = 1290;
constexpr unsigned kAlterRefused = 1396;
// Bit 32 is CONNECTION ADMIN.
constexpr const char* kAccounts = "SELECT User, QUOTE(Host), JSON_VALUE(Priv, '$.authentication_string'), Priv,"
                                  " CAST(JSON_VALUE(Priv, '$.access') AS UNSIGNED) >> 32 & 1"
                                  " FROM mysql.global_priv WHERE User IN ('', 'galera_probe')";

constexpr const char* kOnlyHere =
    "SET SESSION wsrep_on = OFF, sql_log_bin = 0, old_passwords = 0; SET SESSION TRANSACTION READ WRITE; ";
constexpr const char* kWatchAccount =
    "SELECT JSON_VALUE(Priv, '$.authentication_string'), COUNT(*) = 4 AND JSON_VALUE(Priv, '$.access') >> 32 & 1"
    " FROM mysql.global_priv LEFT JOIN mysql.tables_priv USING (User, Host)"
    " WHERE User = 'galera_watch' AND Host = 'localhost' GROUP BY 1";
// SUPER and BINLOG ADMIN set wsrep_on and sql_log_bin. A handover loads a plugin, and closes sessions.
constexpr std::array kWatchGrants{
    "PROCESS, SUPER, CONNECTION ADMIN, BINLOG ADMIN ON *.*", "CREATE, SELECT, INSERT, UPDATE ON mysql.galera_writer",
    "SELECT, INSERT, DELETE ON mysql.plugin", "SELECT ON mysql.wsrep_cluster", "SELECT ON mysql.wsrep_cluster_members"};

// As many characters of each class, for password validation plugins.
std::string new_password() {
  constexpr std::array<std::string_view, 4> kClasses{"abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
                                                     "0123456789", "!#%+,-.:=?@_"};
  std::random_device random("/dev/urandom");
  std::string password;
  for (std::size_t i = 0; i < kPasswordLength; ++i) {
    const auto characters = kClasses.at(i % kClasses.size());
    password += characters[random() % characters.size()];
  }
  return password;
}

// As mysql_native_password stores it.
std::string hash_of(const std::string& password) {
  std::array<unsigned char, SHA_DIGEST_LENGTH> once{}, twice{};
  SHA1(reinterpret_cast<const unsigned char*>(password.data()), password.size(), once.data());
  SHA1(once.data(), once.size(), twice.data());
  return "*" +
         absl::AsciiStrToUpper(absl::BytesToHexString({reinterpret_cast<const char*>(twice.data()), twice.size()}));
}

// ALTER keeps what an operator has granted.
SqlResult define(Session& root, const std::string& account, bool exists, const std::string& password) {
  const auto with = [&](const std::string& secret) {
    return root.run(std::string(kOnlyHere) + (exists ? "ALTER" : "CREATE") + " USER " + account +
                    " IDENTIFIED VIA mysql_native_password USING " + secret + " PASSWORD EXPIRE NEVER");
  };
  const auto hashed = with("'" + hash_of(password) + "'");
  const bool refused = hashed.error == kCreateRefused || hashed.error == kAlterRefused;
  return refused ? with("PASSWORD('" + password + "')") : hashed;
}

Error file_error(const std::string& path) { return {"probe", path + ": " + std::generic_category().message(errno)}; }

}  // namespace

Result<ProbeAccount> ensure_probe_account(Session& root, const std::string& directory, bool may_create) {
  const std::string path = directory + "/probe-password";
  // The service and an agent run may probe at the same time.
  const Descriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!file.valid() || ::flock(file.get(), LOCK_EX) != 0) return file_error(path);
  ProbeAccount account{std::string(kPasswordLength, ' ')};
  if (::pread(file.get(), account.password.data(), kPasswordLength, 0) < 0) return file_error(path);

  const auto found = root.run(kAccounts);
  if (!found.ok()) return Error{"probe", found.message};
  // An anonymous account with a more specific host would take the login.
  std::set<std::string> hosts{"'%'"}, existing, usable;
  for (const auto& row : found.rows) {
    hosts.insert(row.at(1));
    if (row.at(0).empty()) continue;
    existing.insert(row.at(1));
    if (row.at(2) == hash_of(account.password)) usable.insert(row.at(1));
    account.definition += row.at(3);
    account.skips_init_connect = row.at(4) == "1" && (account.skips_init_connect || existing.size() == 1);
  }
  std::error_code unreadable;
  const bool grant =
      !account.skips_init_connect && std::filesystem::exists(directory + "/skip-init-connect", unreadable);
  if (usable == hosts && !(grant && may_create)) return account;
  if (!may_create) return Error{"probe", "the server is not Synced, or its disk is full"};

  account.password = new_password();
  if (::pwrite(file.get(), account.password.data(), kPasswordLength, 0) < 0 || ::fsync(file.get()) != 0) {
    return file_error(path);
  }
  for (const auto& host : hosts) {
    auto defined = define(root, "galera_probe@" + host, existing.contains(host), account.password);
    if (defined.ok() && grant) defined = root.run("GRANT CONNECTION ADMIN ON *.* TO galera_probe@" + host);
    if (!defined.ok()) return Error{"probe", defined.message};
  }
  account.skips_init_connect |= grant;
  return account;
}

// The file changes last, because the watcher logs in again when it does.
Status ensure_watch_account(Session& root, const std::string& directory) {
  const std::string path = directory + "/watch-password";
  const Descriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!file.valid() || ::flock(file.get(), LOCK_EX) != 0) return file_error(path);
  auto result = root.run(kWatchAccount);
  const bool exists = !result.rows.empty();
  if (exists && result.rows.front() == std::vector<std::string>{hash_of(watch_password(directory)), "1"}) return Done{};

  const std::string password = new_password();
  if (result.ok()) result = define(root, "galera_watch@localhost", exists, password);
  for (const std::string grant : kWatchGrants) {
    if (result.ok()) result = root.run("GRANT " + grant + " TO galera_watch@localhost");
  }
  if (!result.ok()) return Error{"probe", result.message};
  if (::pwrite(file.get(), password.data(), kPasswordLength, 0) < 0 || ::fsync(file.get()) != 0)
    return file_error(path);
  return Done{};
}

std::string watch_password(const std::string& directory) {
  std::string password;
  if (!directory.empty()) std::getline(std::ifstream(directory + "/watch-password"), password);
  return password;
}

std::vector<Login> logins_with(const std::string& password) {
  if (password.empty()) return {{"root"}, {}};
  return {{"galera_watch", password}, {"root"}, {}};
}

}  // namespace plan::watch
