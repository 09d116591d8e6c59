#include "watch/runs/run_conditions.h"

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <chrono>
#include <fstream>
#include <memory>
#include <utility>

#include "watch/system/descriptor.h"
#include "watch/system/disk_space.h"

namespace plan::watch {
namespace {

constexpr int kConnectTimeoutMs = 500;

// The machine accepts the connection, or refuses it itself. A firewall's refusal is an ICMP message in the error queue.
bool answers(const addrinfo& peer) {
  const Descriptor socket(::socket(peer.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid()) return false;
  const int on = 1;
  const bool ipv6 = peer.ai_family == AF_INET6;
  ::setsockopt(socket.get(), ipv6 ? SOL_IPV6 : SOL_IP, ipv6 ? IPV6_RECVERR : IP_RECVERR, &on, sizeof on);
  if (::connect(socket.get(), peer.ai_addr, peer.ai_addrlen) != 0 && errno != EINPROGRESS) return false;
  pollfd connected{socket.get(), POLLOUT, 0};
  if (::poll(&connected, 1, kConnectTimeoutMs) != 1) return false;
  int error = 0;
  socklen_t size = sizeof error;
  if (::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) != 0) return false;
  msghdr icmp{};
  return error == 0 || (error == ECONNREFUSED && ::recvmsg(socket.get(), &icmp, MSG_ERRQUEUE) < 0);
}

bool answers(const std::string& host, const std::string& port) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), port.c_str(), &hints, &found) != 0) return false;
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(found, &::freeaddrinfo);
  for (const addrinfo* peer = found; peer != nullptr; peer = peer->ai_next) {
    if (answers(*peer)) return true;
  }
  return false;
}

// The file has the id of the run, the port, and the hosts.
std::set<std::string> newly_reached(const std::string& path, const std::set<std::string>& known) {
  std::ifstream file(path);
  std::string run;
  std::string port;
  file >> run >> port;
  std::set<std::string> reached;
  for (std::string host; file >> host;) {
    if (!known.contains(host) && answers(host, port)) reached.insert(host);
  }
  return reached;
}

}  // namespace

RunConditions::RunConditions(std::string unreachable_file) : unreachable_file_(std::move(unreachable_file)) {}

void RunConditions::observe(const Seen& seen) {
  const Answer& answer = seen.answer;
  if (!answer.directories.empty()) directories_ = answer.directories;
  component_ = answer.cluster_status == "non-Primary" ? std::to_string(answer.cluster_size.value_or(0)) : "";
}

void RunConditions::probe() {
  if (probing_.valid()) {
    if (probing_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
    reached_.merge(probing_.get());
  }
  probing_ = std::async(std::launch::async, newly_reached, unreachable_file_, reached_);
}

std::string RunConditions::fingerprint() const {
  std::string text;
  if (!component_.empty()) text += "; non-Primary component of " + component_;
  if (first_full(directories_)) text += "; full disk";
  for (const auto& host : reached_) text += "; reaches " + host;
  return text;
}

}  // namespace plan::watch
