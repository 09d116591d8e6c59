#include "watch/service.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <fstream>
#include <functional>
#include <system_error>

#include <poll.h>
#include <sys/inotify.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <systemd/sd-daemon.h>

#include "base/descriptor.h"
#include "watch/board.h"
#include "watch/failover/failover.h"
#include "watch/health/check_log.h"
#include "watch/health/fence_witness.h"
#include "watch/health/health_server.h"
#include "watch/health/port_check.h"
#include "watch/quarantine/disk_guard.h"
#include "watch/system/log.h"
#include "watch/writer/elector.h"
#include "watch/writer/stop_notice.h"

namespace plan::watch {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kStuck{30'000};           // who does not look for so long is restarted by systemd
constexpr milliseconds kRound{10'000};           // of word to systemd; also a port that was taken is tried again
constexpr milliseconds kLockCheck{100};          // while Puppet's daemon waits
constexpr std::uint32_t kCardEvents = IN_CLOSE_WRITE | IN_MOVED_TO | IN_MOVED_FROM | IN_DELETE;

Error failed(const std::string& what) { return {"service", what + ": " + std::generic_category().message(errno)}; }

Descriptor stop_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGINT);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  return Descriptor(::signalfd(-1, &signals, SFD_CLOEXEC));
}

Result<Descriptor> watch_directory(const std::string& path) {
  Descriptor events(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK));
  if (!events.valid() || ::inotify_add_watch(events.get(), path.c_str(), kCardEvents | IN_ONLYDIR) < 0) {
    return failed("cannot watch " + path);
  }
  return events;
}

// What happened does not matter: all cards are read again.
void drain(const Descriptor& events) {
  std::array<char, 4096> data{};
  while (::read(events.get(), data.data(), data.size()) > 0) {}
}

class Service {
 public:
  explicit Service(const Options& options) : options_(options), board_(options.cards, watcher_settings()) {}
  // Their threads ask the board, whose threads ask them.
  ~Service() {
    elector_.stop();
    disk_guard_.stop();
  }
  Status run();

 private:
  void delay_daemon(const Descriptor& stop) const;
  void open_health();
  [[nodiscard]] WatcherSettings watcher_settings() const;
  [[nodiscard]] Availability available(const std::vector<std::optional<Seen>>& seen) const;
  [[nodiscard]] Assessment duties_of(const Seen& seen) const;
  [[nodiscard]] bool is_disabled() const;
  [[nodiscard]] bool has_no_successor() const { return elector_.is_writer() && !disk_guard_.others_can_go_on(); }
  [[nodiscard]] std::string drained_invocation(const Seen& seen) const;
  [[nodiscard]] Elector::Member candidate(const std::vector<std::optional<Seen>>& seen) const;
  Availability answer_check(const HealthServer::Request& request);
  Availability answer_path(const HealthServer::Request& request, const Availability& general, Elector::Member member);
  void tell_systemd() const;

  const Options& options_;
  std::atomic<bool> port_closed_ = false;
  mutable std::atomic<bool> foreign_marker_ = false;
  Elector elector_{options_.health_port.value_or(0), options_.handover_timeout, options_.cards, options_.watcher.runs};
  DiskGuard disk_guard_{options_.health_port.value_or(0), options_.cards, options_.watcher.runs};
  Board board_;
  std::optional<Failover> failover_;
  CheckLog checks_{options_.watcher.runs + "/health-checks.json"};   // used only by the thread of the next one
  Knocker knocker_;                                                  // likewise
  std::unique_ptr<HealthServer> health_;
  Topic port_;
};

Status Service::run() {
  const Descriptor stop = stop_signals();
  const auto events = watch_directory(options_.cards);   // before they are read, so that none is missed
  if (!events) return events.error();
  if (auto read = board_.read(); !read) return read;
  if (options_.health_port) {
    elector_.start([this] { return candidate(board_.seen(kStuck)); });
    disk_guard_.start([this] { return candidate(board_.seen(kStuck)).seen; });
    failover_.emplace(*options_.health_port, options_.cards, [this] { return board_.seen(kStuck); });
  }
  record_health_port(options_.cards, options_.health_port);
  open_health();
  delay_daemon(stop);
  sd_notify(0, "READY=1");
  std::array<pollfd, 2> all{{{stop.get(), POLLIN, 0}, {events->get(), POLLIN, 0}}};
  while (all[0].revents == 0) {
    tell_systemd();
    ::poll(all.data(), all.size(), static_cast<int>(kRound.count()));
    open_health();
    if (all[1].revents == 0) continue;
    drain(*events);
    if (auto read = board_.read(); !read) return read;
  }
  sd_notify(0, "STOPPING=1");
  return Done{};
}

// After a boot, systemd starts Puppet's daemon when this service is ready. The daemon's run is slower than the watcher's, and
// would take the lock first. If it found the lock taken, it would skip its run.
void Service::delay_daemon(const Descriptor& stop) const {
  pollfd signal{stop.get(), POLLIN, 0};
  while (signal.revents == 0 && board_.delays_daemon()) ::poll(&signal, 1, static_cast<int>(kLockCheck.count()));
}

void Service::open_health() {
  if (health_ || !options_.health_port) return;
  auto opened = HealthServer::listen(*options_.health_port, std::bind_front(&Service::answer_check, this), options_.health_address);
  port_closed_ = !opened;
  if (!opened) {
    port_.say(Level::error, text_of(opened.error()));
    return;
  }
  health_ = std::move(*opened);
  say(Level::info, "health checks are answered on port " + std::to_string(health_->port()));
}

// The orchestrator gets the very answer that load balancers get.
WatcherSettings Service::watcher_settings() const {
  WatcherSettings settings = options_.watcher;
  settings.duties = [this](const Seen& seen) { return duties_of(seen).report; };
  if (options_.health_port) {
    settings.health_port = [this](const Seen& seen) { return port_closed_ ? "closed" : available({seen}).cause; };
    settings.writer = [this](const Seen& seen) { return elector_.report(candidate({seen}).fitness); };
  }
  return settings;
}

// Everybody can create a file in /var/tmp.
bool Service::is_disabled() const {
  struct stat file {};
  const bool exists = ::lstat(options_.maintenance.c_str(), &file) == 0;
  const bool foreign = exists && file.st_uid != 0;
  if (!foreign_marker_.exchange(foreign) && foreign) say(Level::warning, options_.maintenance + " is ignored, because root does not own it");
  return exists && !foreign;
}

std::string Service::drained_invocation(const Seen& seen) const {
  const auto stop = read_stop_notice(options_.watcher.runs);
  if (stop && stop->invocation == seen.invocation) return stop->invocation;
  std::string drained;
  std::ifstream(options_.drained) >> drained;
  return drained;
}

Availability Service::available(const std::vector<std::optional<Seen>>& seen) const {
  const auto server = std::ranges::find_if(seen, [](const auto& one) { return one && one->answer.sql != Sql::none; });
  return availability(seen, options_.rules, drained_invocation(server == seen.end() ? Seen{} : **server), is_disabled(),
                      elector_.has_displaced(), has_no_successor());
}

Assessment Service::duties_of(const Seen& seen) const {
  return assess(seen, {options_.rules, options_.health_port && is_disabled(), is_drained(seen, drained_invocation(seen)),
                       elector_.has_displaced(), elector_.proxy_addresses(), has_no_successor(), disk_guard_.is_in_force()});
}

// A node has one database server. Its other members are arbitrators.
Elector::Member Service::candidate(const std::vector<std::optional<Seen>>& seen) const {
  for (const auto& one : seen) {
    if (!one) return {one, Fitness::unknown};
    if (one->answer.sql == Sql::none) continue;
    const Assessment duties = duties_of(*one);
    const auto stop = read_stop_notice(options_.watcher.runs);
    return {one, duties.writer, duties.readers, stop && stop->is_urgent && stop->invocation == one->invocation,
            duties.cutting};
  }
  return {std::nullopt, seen.empty() ? Fitness::unknown : Fitness::unfit};   // its card may just be replaced
}

Availability Service::answer_check(const HealthServer::Request& request) {
  if (request.path == Failover::kPath) return failover_->answer();
  const auto seen = board_.seen(kStuck);
  Elector::Member member = candidate(seen);
  std::string duties = member.seen ? duty_header(*member.seen) : "";
  Availability answer = answer_path(request, available(seen), std::move(member));
  answer.duties = std::move(duties);
  return answer;
}

// One load balancer may check several paths. The log has the general answer for each, which is what a drain changes.
Availability Service::answer_path(const HealthServer::Request& request, const Availability& general, Elector::Member member) {
  if (request.path == Elector::kMembersPath) return elector_.answer_member(member.fitness);
  if (request.path == Elector::kNamePath) return elector_.answer_name();
  if (request.path.starts_with(kKnockPath)) return knocker_.answer(member.seen, request.peer, request.path.substr(kKnockPath.size()));
  if (request.path == kDiskPath) return disk_guard_.answer_peer(member.seen);
  if (request.path.starts_with(kFencePath)) return answer_about_fence(request.path.substr(kFencePath.size()));
  checks_.record(request.peer, general.available, CheckLog::Clock::now());
  if (request.path == Elector::kPath) {
    elector_.record_check(request.peer, parse_proxy_check(request.query));
    if (elector_.reads_wait()) member.readers = std::min(member.readers, Readers::last);
    return elector_.answer_load_balancer(member, general);
  }
  // A late request may be for /writer, whose check in docs/load-balancers.md accepts "node is synced".
  if (!request.complete && general.available && elector_.is_active()) return {true, "No request came. This member is synced."};
  return general;
}

void Service::tell_systemd() const {
  std::string status = "STATUS=";
  for (const auto& one : board_.seen(kStuck)) {
    if (!one) continue;
    status += std::string(name_of(one->server)) + " " + one->answer.cluster_status.value_or("-") + "/" +
              one->answer.local_state.value_or("-") + " ";
  }
  sd_notify(0, status.c_str());
  if (board_.alive(kStuck)) sd_notify(0, "WATCHDOG=1");
}

}  // namespace

Status run_service(const Options& options) { return Service(options).run(); }

}  // namespace plan::watch
