#include "watch/quarantine/disk_guard.h"

#include <algorithm>
#include <csignal>
#include <set>
#include <system_error>
#include <tuple>
#include <utility>

#include "transport/plain_http.h"
#include "watch/sql/accounts.h"
#include "watch/system/galera_links.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kGuardPeriod{500};
constexpr std::chrono::milliseconds kPeerTimeout{500};
constexpr std::chrono::seconds kStatementTimeout{2};

Status send_signal(int pid, int signal) {
  if (pid > 0 && ::kill(pid, signal) == 0) return Done{};
  return Error{"signal", "cannot signal the server: " + std::generic_category().message(errno)};
}

}  // namespace

DiskGuard::DiskGuard(std::uint16_t health_port, const std::string& cards, const std::string& runs)
    : health_port_(health_port),
      cards_(cards),
      quarantine_(runs + "/quarantine",
                  {[this](int pid) { return read_options(pid); },
                   [this](int pid, const std::string& statement) { return run(pid, statement); }, send_signal,
                   [this](int pid) { return ask_peers(pid); }, [this](int pid) { return waits_for_disk(pid); }}) {}

DiskGuard::~DiskGuard() { stop(); }

void DiskGuard::start(std::function<std::optional<Seen>()> server) {
  thread_ = std::thread([this, server = std::move(server)] {
    std::unique_lock lock(mutex_);
    while (!stopping_) {
      lock.unlock();
      if (const auto seen = server()) step(*seen);
      lock.lock();
      wakeup_.wait_for(lock, kGuardPeriod, [this] { return stopping_; });
    }
  });
}

void DiskGuard::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wakeup_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void DiskGuard::step(const Seen& seen) {
  // Waiting clients soon take all connections, so the guard gets its own early. A failure shows in the next use.
  if (seen.disk_stuck && !quarantine_.is_in_force()) std::ignore = connect(seen.main_pid);
  quarantine_.step(seen, std::chrono::steady_clock::now());
  if (!seen.disk_stuck && !seen.slow_disk && !quarantine_.is_in_force()) session_.reset();
  others_can_go_on_ = quarantine_.others_can_go_on();
  is_in_force_ = quarantine_.is_in_force();
}

Result<Session*> DiskGuard::connect(int pid) {
  const auto deadline = std::chrono::steady_clock::now() + kStatementTimeout;
  // An idle connection has something to read only if it has ended.
  if (session_ && !session_->has_answer()) {
    session_->set_deadline(deadline);
    return &*session_;
  }
  const auto socket = server_socket(pid);
  if (!socket) return Error{"sql", "the server has closed its socket"};
  auto logins = logins_with(watch_password(cards_));
  Session& session = session_.emplace(deadline);
  SqlResult result = session.connect(*socket, logins);
  if (result.ok()) result = session.run("SET SESSION wsrep_sync_wait = 0, thread_pool_priority = 'high'");
  if (result.ok()) return &session;
  session_.reset();
  return Error{"sql", result.message};
}

Result<ProviderOptions> DiskGuard::read_options(int pid) {
  const auto session = connect(pid);
  if (!session) return session.error();
  return ProviderOptions::read(**session);
}

Status DiskGuard::run(int pid, const std::string& statement) {
  const auto session = connect(pid);
  if (!session) return session.error();
  const SqlResult result = (*session)->run(statement);
  if (!result.ok()) return Error{"sql", result.message};
  return Done{};
}

Availability DiskGuard::answer_peer(const std::optional<Seen>& server) {
  const std::string disk = disk_header(own_disk(server, sync_probe_, std::chrono::steady_clock::now()));
  return {.available = true, .text = disk, .disk = disk};
}

std::vector<PeerDisk> DiskGuard::ask_peers(int pid) const {
  std::set<std::string> hosts;
  for (const GaleraLink& link : GaleraLinks().read(pid, 1).value_or(std::vector<GaleraLink>())) {
    if (link.is_alive()) hosts.insert(link.address);
  }
  std::vector<PeerDisk> peers;
  for (const std::string& host : hosts) {
    const std::string url = transport::http_url(host, health_port_) + std::string(kDiskPath);
    peers.push_back(parse_disk_header(transport::fetch_header(url, "Galera-Disk", kPeerTimeout).value_or("")));
  }
  return peers;
}

bool DiskGuard::waits_for_disk(int pid) {
  const DiskWaits before = std::exchange(waits_, disk_waits_of("/proc/" + std::to_string(pid)));
  return std::ranges::find_first_of(waits_, before) != waits_.end();
}

}  // namespace plan::watch
