#include "watch/health/health_server.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <list>
#include <string_view>
#include <system_error>
#include <thread>
#include <vector>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include "base/descriptor.h"
#include "watch/system/alarm.h"
#include "watch/system/ip_address.h"

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kMaxClients = 100;        // the oldest goes for one more
constexpr std::chrono::seconds kClientTime{5};
constexpr std::chrono::milliseconds kRequestTime{250};   // then a client is answered whatever it has sent
constexpr std::size_t kMaxRequest = 8192;
constexpr int kBacklog = 1024;

std::string answer_to(std::string_view request, const Availability& found) {
  const std::string body = found.text + "\r\n";
  std::string text = found.available ? "HTTP/1.1 200 OK\r\n" : "HTTP/1.1 503 Service Unavailable\r\n";
  if (!found.state.empty()) text += "Galera-State: " + found.state + "\r\n";
  if (found.proxies != 0) text += "Galera-Proxies: " + std::to_string(found.proxies) + "\r\n";
  if (!found.disk.empty()) text += "Galera-Disk: " + found.disk + "\r\n";
  if (!found.duties.empty()) text += "Galera-Duties: " + found.duties + "\r\n";
  text += "Content-Type: text/plain\r\nConnection: close\r\nCache-Control: no-store\r\nContent-Length: " +
          std::to_string(body.size()) + "\r\n\r\n";
  return request.starts_with("HEAD ") ? text : text + body;
}

// The answer depends on nothing after the first line, and a request of HTTP/0.9 has no more.
bool complete(std::string_view request) { return request.find('\n') != std::string_view::npos; }

std::string_view path_of(std::string_view request) {
  const auto from = [](std::string_view text, std::size_t begin) { return text.substr(std::min(begin, text.size())); };
  std::string_view path = request.substr(0, request.find_first_of("?\r\n"));
  path = from(path, path.find_first_not_of(' ', path.find(' ')));
  path = path.substr(0, path.find(' '));
  if (const auto scheme = path.find("://"); scheme != std::string_view::npos) path = from(path, path.find('/', scheme + 3));
  return path.substr(0, path.find_last_not_of('/') + 1);
}

std::string_view query_of(std::string_view request) {
  const auto begin = request.find_first_of("?\n");
  if (!complete(request) || request[begin] != '?') return {};
  return request.substr(begin + 1, request.find_first_of(" \r\n", begin) - begin - 1);
}

struct Client {
  Descriptor socket;
  std::string peer;
  Clock::time_point connected;
  std::string request = {};
  std::string answer = {};    // what is left of it
  bool answered = false;      // from then on the client closes; who closes first may make its kernel lose the answer

  // False: it is done with.
  bool serve(bool ready, const HealthServer::Ask& ask);
  bool read(const HealthServer::Ask& ask);
  bool respond(const HealthServer::Ask& ask);
  bool write();
  [[nodiscard]] Clock::time_point deadline() const { return connected + (answered ? kClientTime : kRequestTime); }
};

bool waits(ssize_t result) { return result < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR); }

bool Client::serve(bool ready, const HealthServer::Ask& ask) {
  if (ready && !(answer.empty() ? read(ask) : write())) return false;
  return Clock::now() < deadline() || (!answered && respond(ask));
}

bool Client::read(const HealthServer::Ask& ask) {
  std::array<char, 2048> data{};
  const ssize_t count = ::recv(socket.get(), data.data(), data.size(), 0);
  if (count == 0 && !answered) return respond(ask);   // it may have closed only its sending side
  if (count <= 0) return waits(count);
  request.append(data.data(), static_cast<std::size_t>(count));
  if (request.size() > kMaxRequest) return false;
  return answered || !complete(request) || respond(ask);
}

bool Client::respond(const HealthServer::Ask& ask) {
  answer = answer_to(request, ask({peer, path_of(request), query_of(request), complete(request)}));
  answered = true;
  return write();
}

bool Client::write() {
  const ssize_t count = ::send(socket.get(), answer.data(), answer.size(), MSG_NOSIGNAL);
  if (count < 0) return waits(count);
  answer.erase(0, static_cast<std::size_t>(count));
  if (answer.empty()) ::shutdown(socket.get(), SHUT_WR);
  return true;
}

Error refused(const std::string& what) {
  return {"health.listen", "health checks cannot be answered: " + what + ": " + std::generic_category().message(errno)};
}

// On IPv6 and IPv4 with one socket, or on IPv4 where the kernel has nothing else.
Result<Descriptor> open_listener(std::uint16_t port, const std::string& host) {
  sockaddr_in6 six{};
  six.sin6_family = AF_INET6;
  six.sin6_port = htons(port);
  sockaddr_in four{};
  four.sin_family = AF_INET;
  four.sin_port = htons(port);
  const bool is_four = ::inet_pton(AF_INET, host.c_str(), &four.sin_addr) == 1;
  const bool is_six = ::inet_pton(AF_INET6, host.c_str(), &six.sin6_addr) == 1;
  if (!host.empty() && !is_four && !is_six) return Error{"health.listen", "health checks cannot be answered: '" + host + "' is not an IP address"};
  Descriptor socket(is_four ? -1 : ::socket(AF_INET6, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const bool both = socket.valid();
  if (!both && !is_six) socket = Descriptor(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid()) return refused("cannot open a socket");
  const int on = 1;
  const int off = 0;
  ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (both) ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
  const auto* address = both ? reinterpret_cast<const sockaddr*>(&six) : reinterpret_cast<const sockaddr*>(&four);
  const socklen_t size = both ? sizeof six : sizeof four;
  if (::bind(socket.get(), address, size) != 0 || ::listen(socket.get(), kBacklog) != 0) {
    return refused("port " + std::to_string(port));
  }
  return socket;
}

}  // namespace

struct HealthServer::State {
  Descriptor listener;
  Ask ask;
  Alarm alarm = {};
  std::atomic<bool> stopping = false;
  std::list<Client> clients = {};   // the oldest first
  std::thread thread = {};

  void run();
  void accept();
  [[nodiscard]] int time_left() const;
};

HealthServer::HealthServer(std::unique_ptr<State> state) : state_(std::move(state)) {
  state_->thread = std::thread([own = state_.get()] { own->run(); });
}

HealthServer::~HealthServer() {
  state_->stopping = true;
  state_->alarm.ring();
  state_->thread.join();
}

Result<std::unique_ptr<HealthServer>> HealthServer::listen(std::uint16_t port, Ask ask, const std::string& host) {
  auto listener = open_listener(port, host);
  if (!listener) return listener.error();
  std::unique_ptr<State> state(new State{.listener = std::move(*listener), .ask = std::move(ask)});
  return std::unique_ptr<HealthServer>(new HealthServer(std::move(state)));
}

std::uint16_t HealthServer::port() const {
  sockaddr_in6 address{};   // the port is at the same place in both kinds
  socklen_t size = sizeof address;
  ::getsockname(state_->listener.get(), reinterpret_cast<sockaddr*>(&address), &size);
  return ntohs(address.sin6_port);
}

void HealthServer::State::run() {
  while (!stopping) {
    std::vector<pollfd> all{{alarm.descriptor(), POLLIN, 0}, {listener.get(), POLLIN, 0}};
    for (const auto& client : clients) {
      all.push_back({client.socket.get(), static_cast<short>(client.answer.empty() ? POLLIN : POLLOUT), 0});
    }
    ::poll(all.data(), all.size(), time_left());
    std::size_t place = 2;
    for (auto client = clients.begin(); client != clients.end(); ++place) {
      const bool stays = client->serve(all[place].revents != 0, ask);
      client = stays ? std::next(client) : clients.erase(client);
    }
    if (all[1].revents != 0) accept();
  }
}

void HealthServer::State::accept() {
  while (true) {
    sockaddr_storage address{};
    socklen_t size = sizeof address;
    Descriptor socket(::accept4(listener.get(), reinterpret_cast<sockaddr*>(&address), &size, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (!socket.valid()) return;
    if (clients.size() >= kMaxClients) clients.pop_front();
    clients.push_back({.socket = std::move(socket), .peer = address_text(reinterpret_cast<const sockaddr&>(address)), .connected = Clock::now()});
  }
}

int HealthServer::State::time_left() const {
  if (clients.empty()) return -1;
  auto first = Clock::time_point::max();
  for (const auto& client : clients) first = std::min(first, client.deadline());
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(first - Clock::now());
  return static_cast<int>(std::max<std::int64_t>(left.count(), 0));
}

}  // namespace plan::watch
