#include "watch/recovery/saved_view.h"

#include <algorithm>
#include <array>
#include <sstream>

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include "watch/system/descriptor.h"
#include "watch/system/ip_address.h"
#include "watch/system/log.h"
#include "watch/system/port_probe.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

constexpr int kGaleraPort = 4567;

// The server's account can put a link or a pipe in its place.
std::string small_file(const std::filesystem::path& path) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
  std::array<char, 16384> text{};
  const ssize_t size = file.valid() ? ::read(file.get(), text.data(), text.size()) : 0;
  return {text.data(), static_cast<std::size_t>(std::max(size, ssize_t{0}))};
}

// Galera's servers send something every second. The connection to one that has lost power stays open for minutes.
bool is_alive(int socket) {
  constexpr unsigned kSilentMilliseconds = 3000;
  tcp_info info{};
  socklen_t size = sizeof info;
  return ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) == 0 && info.tcpi_state == TCP_ESTABLISHED &&
         info.tcpi_last_data_recv < kSilentMilliseconds;
}

}  // namespace

std::optional<SavedView> read_saved_view(const std::filesystem::path& datadir) {
  std::istringstream lines(small_file(datadir / "gvwstate.dat"));
  SavedView view;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("view_id:")) view.id = printable(line);
    if (line.starts_with("member:")) ++view.size;
    if (line == "#vwend") return view;
  }
  return std::nullopt;
}

std::optional<std::set<std::string>> galera_peers(int pid) {
  std::set<std::string> peers;
  const auto error = copy_sockets(pid, [&](Descriptor socket) {
    const SocketEnd peer = remote_end(socket.get());
    const bool is_galera = peer.port == kGaleraPort || local_end(socket.get()).port == kGaleraPort;
    if (is_galera && is_alive(socket.get())) peers.insert(peer.address);
  });
  return error ? std::nullopt : std::optional(peers);
}

std::optional<SavedView> view_ahead_of(const Answer& answer) {
  if (answer.cluster_status != "Primary" || answer.directories.empty()) return std::nullopt;
  auto view = read_saved_view(answer.directories.front());
  return view && view->size < answer.cluster_size ? view : std::nullopt;
}

std::optional<UnappliedView> updated(const std::optional<UnappliedView>& known, const SavedView& ahead,
                                     std::optional<std::set<std::string>> peers) {
  const bool is_known = known && known->id == ahead.id;
  if (!peers) return is_known ? known : std::nullopt;
  if (is_known) peers->insert(known->peers.begin(), known->peers.end());
  return UnappliedView{ahead.id, *std::move(peers)};
}

ViewOnDisk view_on_disk(const ComponentRecords& records) {
  if (records.empty() || records.back().datadir.empty()) return ViewOnDisk::none;
  const ComponentRecord& last = records.back();
  const auto view = read_saved_view(last.datadir);
  if (!view) return ViewOnDisk::none;
  return last.unapplied_view && last.unapplied_view->id == view->id ? ViewOnDisk::unapplied : ViewOnDisk::restorable;
}

void await_peer_of_view(const std::string& components_file, const std::function<bool(const std::string&)>& listens,
                        const std::function<void()>& pause) {
  Topic waiting;
  for (;; pause()) {
    const ComponentRecords records = read_components(components_file);
    const auto view = view_on_disk(records) == ViewOnDisk::unapplied ? records.back().unapplied_view : std::nullopt;
    if (!view || std::ranges::any_of(view->peers, listens)) return;
    waiting.say(Level::warning,
                "this server crashed before it had applied the last writes of a member that left. It starts when a "
                "server that has those writes runs: bring back all members, and run 'puppet agent -t'. If the "
                "orchestrator is down, see 'puppet galera emergency_start'");
  }
}

bool galera_listens(const std::string& address) {
  return probe_port(address, std::to_string(kGaleraPort), std::chrono::seconds(1)) == PortState::open;
}

}  // namespace plan::watch
