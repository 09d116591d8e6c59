#include "tests/watch/fake_mariadb.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <mutex>
#include <thread>

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "base/assert.h"
#include "watch/system/alarm.h"

namespace plan::watch {
namespace {

using namespace std::string_literals;

std::string number(std::uint64_t value, int bytes) {
  std::string text;
  for (int i = 0; i < bytes; ++i) text += static_cast<char>(value >> (8 * i) & 0xffU);
  return text;
}
std::string counted(const std::string& text) { return number(text.size(), 1) + text; }

std::string greeting() {
  constexpr std::uint64_t kCapabilities = 1U | 8U | 512U | 8192U | 32768U | 1U << 19U;   // 4.1, with plugins
  return "\x0a"s + "10.11.0-MariaDB"s + '\0' + number(1, 4) + "12345678"s + '\0' + number(kCapabilities & 0xffffU, 2) + "\x2d"s +
         number(2, 2) + number(kCapabilities >> 16U, 2) + "\x15"s + std::string(10, '\0') + "123456789012"s + '\0' +
         "mysql_native_password"s + '\0';
}
std::string column(const std::string& name) {
  return counted("def") + counted("") + counted("") + counted("") + counted(name) + counted("") + "\x0c"s + number(33, 2) +
         number(255, 4) + "\xfd"s + number(0, 2) + number(0, 1) + number(0, 2);
}
const std::string kOk = "\0\0\0\x02\0\0\0"s;
const std::string kEnd = "\xfe\0\0\x02\0"s;

struct Client {
  Descriptor socket;
  bool admitted = false;

  void send(unsigned char sequence, const std::vector<std::string>& packets) const {
    std::string all;
    for (const auto& packet : packets) all += number(packet.size(), 3) + static_cast<char>(sequence++) + packet;
    write(all);
  }
  void write(const std::string& all) const {
    PLAN_ASSERT(::send(socket.get(), all.data(), all.size(), MSG_NOSIGNAL) >= 0 || errno == EPIPE);   // it has gone
  }
};

}  // namespace

struct FakeMariadb::State {
  Descriptor listener{::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  Alarm alarm;
  std::atomic<bool> stopping = false;
  std::atomic<bool> hangs = false;
  std::atomic<bool> frozen = false;   // what the thread makes of it
  std::atomic<bool> ending = false;
  std::atomic<unsigned> refusal = 0;
  std::atomic<int> to_lose = 0;
  std::atomic<bool> garbles = false;
  mutable std::mutex mutex;
  std::map<std::string, std::string> variables;
  std::vector<std::vector<std::string>> component;
  std::vector<std::string> logins;
  std::vector<Client> clients;   // the thread's
  std::thread thread;

  void run();
  bool serve(Client& client);
  bool log_in(Client& client, const std::string& packet);
  void answer(const Client& client, const std::string& question) const;
  void answer_with_component(const Client& client) const;
};

FakeMariadb::FakeMariadb(const std::string& socket) : state_(std::make_unique<State>()) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  socket.copy(static_cast<char*>(address.sun_path), sizeof address.sun_path - 1);
  PLAN_ASSERT(::bind(state_->listener.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  PLAN_ASSERT(::listen(state_->listener.get(), 8) == 0);
  state_->thread = std::thread([state = state_.get()] { state->run(); });
}

FakeMariadb::~FakeMariadb() {
  state_->stopping = true;
  state_->alarm.ring();
  state_->thread.join();
}

void FakeMariadb::set(const std::string& variable, const std::string& value) {
  const std::lock_guard lock(state_->mutex);
  state_->variables[variable] = value;
}
void FakeMariadb::set_component(std::vector<std::vector<std::string>> rows) {
  const std::lock_guard lock(state_->mutex);
  state_->component = std::move(rows);
}
void FakeMariadb::refuse_with(unsigned code) { state_->refusal = code; }
void FakeMariadb::lose_packets(int count) { state_->to_lose = count; }
void FakeMariadb::garble_next_greeting() { state_->garbles = true; }
void FakeMariadb::hang(bool hangs) {
  state_->hangs = hangs;
  state_->alarm.ring();
  while (state_->frozen != hangs) std::this_thread::yield();
}
void FakeMariadb::end_connections() {
  state_->ending = true;
  state_->alarm.ring();
  while (state_->ending) std::this_thread::yield();
}
std::vector<std::string> FakeMariadb::logins() const {
  const std::lock_guard lock(state_->mutex);
  return state_->logins;
}

void FakeMariadb::State::run() {
  while (!stopping) {
    frozen = hangs.load();
    if (frozen) {                     // as a process that SIGSTOP holds
      pollfd thawed{alarm.descriptor(), POLLIN, 0};
      ::poll(&thawed, 1, -1);
      alarm.quiet();
      continue;
    }
    std::vector<pollfd> all{{alarm.descriptor(), POLLIN, 0}, {listener.get(), POLLIN, 0}};
    for (const auto& client : clients) all.push_back({client.socket.get(), POLLIN, 0});
    ::poll(all.data(), all.size(), -1);
    alarm.quiet();
    std::size_t place = 2;
    std::erase_if(clients, [&](Client& client) { return all[place++].revents != 0 && !serve(client); });
    if (ending) clients.clear();
    ending = false;
    if (all[1].revents == 0) continue;
    clients.push_back({Descriptor(::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC))});
    if (garbles.exchange(false)) clients.back().write("\x17\x03\x03\x00\x13"s);
    clients.back().send(0, {greeting()});
  }
}

// One packet, which a client of the watcher sends as a whole.
bool FakeMariadb::State::serve(Client& client) {
  std::array<char, 4096> data{};
  const ssize_t count = ::recv(client.socket.get(), data.data(), data.size(), 0);
  if (count <= 4) return false;
  const std::string packet(data.data() + 4, static_cast<std::size_t>(count) - 4);
  if (packet == "\x01") return false;       // COM_QUIT, which may come before the login
  if (to_lose > 0) {
    --to_lose;
    return true;
  }
  if (!client.admitted) return log_in(client, packet);
  answer(client, packet.substr(1));
  return true;
}

bool FakeMariadb::State::log_in(Client& client, const std::string& packet) {
  {
    const std::lock_guard lock(mutex);
    logins.emplace_back(packet.c_str() + 32);
  }
  client.admitted = refusal == 0;
  if (client.admitted) client.send(2, {kOk});
  else client.send(2, {"\xff"s + number(refusal, 2) + "#28000no entry"});
  return client.admitted;
}

void FakeMariadb::State::answer_with_component(const Client& client) const {
  const std::lock_guard lock(mutex);
  if (component.empty()) return client.send(1, {"\xff"s + number(1205, 2) + "#HY000Lock wait timeout exceeded"});
  std::vector<std::string> packets{"\x04"s, column("uuid"), column("view"), column("seqno"), column("name"), kEnd};
  for (const auto& row : component) {
    packets.emplace_back();
    for (const auto& value : row) packets.back() += counted(value);
  }
  packets.push_back(kEnd);
  client.send(1, packets);
}

void FakeMariadb::State::answer(const Client& client, const std::string& question) const {
  if (question.find("mysql.wsrep_cluster") != std::string::npos) return answer_with_component(client);
  if (question.starts_with("SET ")) return client.send(1, {kOk});
  std::vector<std::string> packets{"\x02"s, column("name"), column("value"), kEnd};
  const std::lock_guard lock(mutex);
  for (const auto& [name, value] : variables) {
    if (question.find("'" + name + "'") != std::string::npos) packets.push_back(counted(name) + counted(value));
  }
  packets.push_back(kEnd);
  client.send(1, packets);
}

}  // namespace plan::watch
