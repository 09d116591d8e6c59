#include "unit/donors.h"

#include <absl/strings/str_join.h>
#include <netdb.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <algorithm>
#include <set>

#include "base/files.h"
#include "datadir/lines.h"
#include "unit/environment.h"
#include "unit/process.h"

namespace plan::unit {
namespace {

// Names after an empty one are Galera's last resort, and stay there.
std::string preferred_donors(const std::string& donors) {
  std::string preferred = donors.substr(0, donors.find(",,"));
  if (preferred.ends_with(',')) preferred.pop_back();
  return preferred;
}

// The other members have the same health port as this one.
std::optional<std::string> health_port() {
  const auto unit = read_file(variable("GALERA_WATCH_UNIT", "/etc/systemd/system/galera-watch.service"));
  const Words words = datadir::words_of(unit.value_or(""));
  auto option = std::ranges::find(words, "--health-port");
  return option != words.end() && ++option != words.end() ? std::optional(*option) : std::nullopt;
}

Words hosts_in(const std::string& cluster_address) {
  std::string list = cluster_address.substr(0, cluster_address.find('?'));
  if (const auto scheme = list.find("://"); scheme != std::string::npos) list.erase(0, scheme + 3);
  Words hosts = absl::StrSplit(list, absl::ByAnyChar(", "), absl::SkipEmpty());
  for (std::string& host : hosts) {
    host = host.starts_with('[') ? host.substr(1, host.find(']') - 1) : host.substr(0, host.find(':'));
  }
  return hosts;
}

// For a child process, whose timer also ends a wait for the name server.
int print_answer(const std::string& host, const std::string& port) {
  const itimerval limit{{}, {0, 500'000}};
  ::setitimer(ITIMER_REAL, &limit, nullptr);
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), port.c_str(), &wanted, &found) != 0) return 1;
  for (const addrinfo* address = found; address != nullptr; address = address->ai_next) {
    const Descriptor watcher(::socket(address->ai_family, SOCK_STREAM, 0));
    if (::connect(watcher.get(), address->ai_addr, address->ai_addrlen) != 0) continue;
    if (!write_all(watcher.get(), "GET /writer/name\n")) return 1;
    return write_all(STDOUT_FILENO, read_all(watcher.get(), 4096).value_or("") + "\n") ? 0 : 1;
  }
  return 1;
}

}  // namespace

bool has_choice_of_donors(const std::string& donors) { return preferred_donors(donors).find(',') != std::string::npos; }

std::string ask_watchers(const std::string& cluster_address) {
  const auto port = health_port();
  if (!port) return "";
  std::vector<Child> questions;
  for (const std::string& host : hosts_in(cluster_address))
    questions.emplace_back([&] { return print_answer(host, *port); });
  std::string answers;
  for (const Child& question : questions) {
    const std::string answer = read_all(question.output()).value_or("");
    if (question.wait() == 0) answers += answer;
  }
  return answers;
}

std::optional<std::string> order_donors(const std::string& donors, const std::string& answers) {
  constexpr std::string_view kMember = "member=";
  const std::string preferred = preferred_donors(donors);
  const Words names = absl::StrSplit(preferred, ',', absl::SkipEmpty());
  std::optional<std::string> writer;
  std::set<std::string> unfit;
  for (const std::string& line : datadir::lines_of(answers)) {
    const Words words = datadir::words_of(line);
    if (!writer && words.size() == 1 && std::ranges::count(names, words[0]) > 0) writer = words[0];
    if (words.size() > 1 && words[0] == "Galera-Duties:" && words[1].starts_with(kMember) &&
        std::ranges::count(words, "donor=last") + std::ranges::count(words, "donor=no") > 0) {
      unfit.insert(words[1].substr(kMember.size()));
    }
  }
  Words first, second, last;
  for (const std::string& name : names) (unfit.contains(name) ? last : name == writer ? second : first).push_back(name);
  if (second.empty() && last.empty()) return std::nullopt;
  // Galera takes a later name as soon as the earlier ones are busy, but its last resort only when they are all gone.
  const Words fit = first + second;
  if (donors.find(",,") != std::string::npos && !last.empty() && !fit.empty()) {
    return absl::StrJoin(fit, ",") + ",," + fit.back();
  }
  return absl::StrJoin(fit + last, ",") + donors.substr(preferred.size());
}

}  // namespace plan::unit
