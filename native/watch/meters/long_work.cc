#include "watch/meters/long_work.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string_view>
#include <vector>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kMaxBytes = 8192;

struct Process {
  fs::path path;
  std::string name;
  bool in_unit = false;
};

// Empty if the process has ended meanwhile.
std::string content(const fs::path& path, std::int64_t from = 0) {
  std::ifstream file(path, std::ios::binary);
  if (from > 0) file.seekg(from);
  std::string text(kMaxBytes, '\0');
  file.read(text.data(), kMaxBytes);
  text.resize(static_cast<std::size_t>(file.gcount()));
  return text;
}

bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::optional<std::int64_t> number(std::string_view text) {
  std::int64_t value = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), value).ec != std::errc()) return std::nullopt;
  return value;
}

std::optional<std::int64_t> number_after(std::string_view text, std::string_view label) {
  const auto at = text.rfind(label);
  return at == std::string_view::npos ? std::nullopt : number(text.substr(at + label.size()));
}

std::vector<fs::path> numbered_entries(const fs::path& directory) {
  std::vector<fs::path> found;
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    if (number(entry->path().filename().native())) found.push_back(entry->path());
  }
  return found;
}

std::vector<Process> processes(const WorkSources& sources) {
  std::vector<Process> all;
  for (const auto& path : numbered_entries(sources.proc)) {
    all.push_back({path, content(path / "comm"), has(content(path / "cgroup"), "/" + sources.service + "\n")});
  }
  return all;
}

bool is_server(const Process& one) { return one.name == "mariadbd\n" || one.name == "mysqld\n"; }
bool is_upgrade(const Process& one) { return one.name == "mariadb-upgrade\n" || one.name == "mysql_upgrade\n"; }

// The scripts start through env(1), so their name is that of their shell.
bool is_transfer(const Process& one) {
  return one.in_unit && !is_server(one) && has(content(one.path / "cmdline"), "wsrep_sst_");
}

bool runs_mariabackup(const Process& one) {
  return is_transfer(one) && has(content(one.path / "cmdline"), "wsrep_sst_mariabackup");
}

bool is_recovery(const Process& one) {
  if (!is_server(one)) return false;
  const std::string arguments = content(one.path / "cmdline");
  if (!one.in_unit) return has(arguments, "--socket=galera-recovery.sock");
  return has(arguments, "--wsrep_recover") || has(arguments, "--wsrep-recover");
}

// Without that of children that have ended: the transfer scripts start some every second while they wait.
std::int64_t cpu_ms(const Process& one) {
  constexpr std::size_t kUserTime = 11;
  const std::string stat = content(one.path / "stat");
  std::istringstream after_name(stat.substr(stat.rfind(')') + 1));
  const std::vector<std::string> fields{std::istream_iterator<std::string>(after_name), {}};
  if (fields.size() <= kUserTime + 1) return 0;
  const auto ticks = number(fields[kUserTime]).value_or(0) + number(fields[kUserTime + 1]).value_or(0);
  return ticks * 1000 / ::sysconf(_SC_CLK_TCK);
}

bool add_counters(LongWork& work, const Process& one) {
  const std::string io = content(one.path / "io");
  work.cpu_ms += cpu_ms(one);
  work.read_bytes += number_after(io, "\nread_bytes: ").value_or(0);
  work.written_bytes += number_after(io, "\nwrite_bytes: ").value_or(0);
  if (work.task == "upgrade" || work.task == "donation") return !io.empty();  // it may have thousands of threads
  work.disk_waits.merge(disk_waits_of(one.path));
  return !io.empty();
}

// The server's account decides where its standard error leads, so only a plain file of that account is opened.
std::optional<std::int64_t> pages_left(const fs::path& log, std::optional<std::int64_t> owner) {
  const Descriptor pinned(::open(log.c_str(), O_PATH | O_CLOEXEC));
  struct stat about {};
  if (::fstat(pinned.get(), &about) != 0 || !S_ISREG(about.st_mode) || owner != about.st_uid) return std::nullopt;
  const std::string tail = content("/proc/self/fd/" + std::to_string(pinned.get()), about.st_size - kMaxBytes);
  return number_after(tail.substr(tail.rfind('\n', tail.size() - 2) + 1), "InnoDB: To recover: ");
}

int pid_of(const Process& one) { return static_cast<int>(number(one.path.filename().native()).value_or(0)); }

LongWork work_of(const std::string& task, const Process& server) { return {.task = task, .pid = pid_of(server)}; }

std::optional<LongWork> recovery(const WorkSources& sources, const Process& server) {
  LongWork work = work_of("recovery", server);
  if (!add_counters(work, server)) return std::nullopt;
  work.pages_left = server.in_unit
                        ? pages_left(server.path / "fd/2", number_after(content(server.path / "status"), "\nUid:\t"))
                        : pages_left(sources.recovery_log, ::geteuid());
  return work;
}

// A server that is still there when its unit has ended has outlasted systemd's timeout for a stop.
std::string task_of(const std::vector<Process>& all, Server server) {
  const bool transfers = std::ranges::any_of(all, is_transfer);
  if (server == Server::starting) return transfers ? "transfer" : "start";
  if (server != Server::running) return "shutdown";
  if (transfers) return "donation";
  return std::ranges::any_of(all, is_upgrade) ? "upgrade" : "";
}

}  // namespace

DiskWaits disk_waits_of(const fs::path& process) {
  DiskWaits waits;
  for (const auto& thread : numbered_entries(process / "task")) {
    const std::string status = content(thread / "status");
    if (!has(status, "\nState:\tD")) continue;
    waits[thread.filename()] = number_after(status, "\nvoluntary_ctxt_switches:\t").value_or(0);
  }
  return waits;
}

std::optional<LongWork> find_long_work(const WorkSources& sources, Server server) {
  const auto all = processes(sources);
  if (server != Server::running) {
    if (const auto found = std::ranges::find_if(all, is_recovery); found != all.end()) return recovery(sources, *found);
  }
  const auto main = std::ranges::find_if(all, [](const Process& one) { return one.in_unit && is_server(one); });
  if (main == all.end()) return std::nullopt;
  LongWork work = work_of(task_of(all, server), *main);
  if (work.task.empty()) return std::nullopt;
  work.by_mariabackup = work.task == "donation" && std::ranges::any_of(all, runs_mariabackup);
  // A joiner's server writes what the others commit to its gcache, even if the transfer hangs.
  bool readable = false;
  for (const auto& one : all) {
    if (one.in_unit && !(work.task == "transfer" && is_server(one))) readable |= add_counters(work, one);
  }
  return readable ? std::optional(work) : std::nullopt;
}

std::vector<int> pids_in_unit(const WorkSources& sources) {
  std::vector<int> pids;
  for (const auto& one : processes(sources)) {
    if (one.in_unit) pids.push_back(pid_of(one));
  }
  return pids;
}

// Binary logs and the gcache are not sent.
std::int64_t transfer_bytes(const fs::path& datadir) {
  std::int64_t total = 0;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(datadir, error), end; !error && entry != end; entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (entry.depth() > 0 || name.starts_with('.')) entry.disable_recursion_pending();
    if (entry.depth() == 0 && !name.starts_with("ib") && !name.starts_with("undo")) continue;
    struct stat about {};
    if (::lstat(entry->path().c_str(), &about) == 0 && S_ISREG(about.st_mode)) total += about.st_size;
  }
  return total;
}

}  // namespace plan::watch
