#include "tests/watch/fake_systemd.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdlib>
#include <cstring>
#include <map>
#include <mutex>
#include <thread>

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-bus.h>

#include "base/assert.h"
#include "tests/orchestrator/temporary_directory.h"
#include "watch/system/alarm.h"

namespace plan::watch {
namespace {

constexpr const char* kUnitPath = "/org/freedesktop/systemd1/unit/one";
constexpr const char* kAgentPath = "/org/freedesktop/systemd1/unit/agent";

void check(int code) { PLAN_ASSERT(code >= 0); }

}  // namespace

struct FakeSystemd::State {
  orchestrator::TemporaryDirectory directory;
  Descriptor listener{::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  Alarm alarm;
  std::atomic<bool> stopping = false;
  std::atomic<bool> disconnecting = false;
  std::atomic<bool> changed = false;
  mutable std::mutex mutex;
  Unit unit;
  std::vector<Started> started;
  std::vector<std::string> running;
  std::vector<sd_bus*> clients;   // the thread's
  std::thread thread;

  void run();
  void accept();
  void tell(sd_bus* bus) const;
  int answer(sd_bus_message* call);
  int get(sd_bus_message* call);
  int start(sd_bus_message* call);
};

FakeSystemd::FakeSystemd() : state_(std::make_unique<State>()) {
  const std::string path = state_->directory.file("bus");
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(static_cast<char*>(address.sun_path), sizeof address.sun_path - 1);
  PLAN_ASSERT(::bind(state_->listener.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  PLAN_ASSERT(::listen(state_->listener.get(), 8) == 0);
  ::setenv("DBUS_SYSTEM_BUS_ADDRESS", ("unix:path=" + path).c_str(), 1);
  state_->thread = std::thread([state = state_.get()] { state->run(); });
}

FakeSystemd::~FakeSystemd() {
  state_->stopping = true;
  state_->alarm.ring();
  state_->thread.join();
  ::unsetenv("DBUS_SYSTEM_BUS_ADDRESS");
}

void FakeSystemd::set(const Unit& unit) {
  {
    const std::lock_guard lock(state_->mutex);
    state_->unit = unit;
  }
  state_->changed = true;
  state_->alarm.ring();
}

void FakeSystemd::disconnect() {
  state_->disconnecting = true;
  state_->alarm.ring();
}

std::vector<FakeSystemd::Started> FakeSystemd::started() const {
  const std::lock_guard lock(state_->mutex);
  return state_->started;
}

void FakeSystemd::end_of(const std::string& unit) {
  const std::lock_guard lock(state_->mutex);
  std::erase(state_->running, unit);
}

void FakeSystemd::State::run() {
  while (!stopping) {
    std::vector<pollfd> all{{alarm.descriptor(), POLLIN, 0}, {listener.get(), POLLIN, 0}};
    for (sd_bus* bus : clients) all.push_back({sd_bus_get_fd(bus), static_cast<short>(sd_bus_get_events(bus)), 0});
    ::poll(all.data(), all.size(), 100);
    alarm.quiet();
    if (all[1].revents != 0) accept();
    const bool news = changed.exchange(false);
    const bool all_go = disconnecting.exchange(false);
    std::erase_if(clients, [&](sd_bus* bus) {
      int code = 0;
      while ((code = sd_bus_process(bus, nullptr)) > 0) {}
      if (code >= 0 && news) tell(bus);
      if (code >= 0 && !all_go) return false;
      sd_bus_close(bus);
      sd_bus_unref(bus);
      return true;
    });
  }
  for (sd_bus* bus : clients) {
    sd_bus_close(bus);
    sd_bus_unref(bus);
  }
}

void FakeSystemd::State::accept() {
  const int client = ::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
  PLAN_ASSERT(client >= 0);
  sd_bus* bus = nullptr;
  check(sd_bus_new(&bus));
  check(sd_bus_set_fd(bus, client, client));
  sd_id128_t id{};
  check(sd_id128_randomize(&id));
  check(sd_bus_set_server(bus, 1, id));
  check(sd_bus_set_anonymous(bus, 1));
  check(sd_bus_add_filter(
      bus, nullptr,
      [](sd_bus_message* call, void* state, sd_bus_error* /*error*/) { return static_cast<State*>(state)->answer(call); }, this));
  check(sd_bus_start(bus));
  clients.push_back(bus);
}

void FakeSystemd::State::tell(sd_bus* bus) const {
  sd_bus_message* signal = nullptr;
  check(sd_bus_message_new_signal(bus, &signal, kUnitPath, "org.freedesktop.DBus.Properties", "PropertiesChanged"));
  check(sd_bus_message_append(signal, "sa{sv}as", "org.freedesktop.systemd1.Unit", 0, 1, "ActiveState"));
  check(sd_bus_message_set_sender(signal, "org.freedesktop.systemd1"));
  check(sd_bus_send(bus, signal, nullptr));
  sd_bus_message_unref(signal);
}

int FakeSystemd::State::answer(sd_bus_message* call) {
  const std::string member = sd_bus_message_get_member(call) == nullptr ? "" : sd_bus_message_get_member(call);
  if (sd_bus_message_is_method_call(call, nullptr, nullptr) == 0) return 0;
  if (member == "Hello") return sd_bus_reply_method_return(call, "s", ":1.1");
  if (member == "AddMatch" || member == "RemoveMatch" || member == "Subscribe" || member == "Ref") {
    return sd_bus_reply_method_return(call, "");
  }
  if (member == "LoadUnit") {
    const char* name = nullptr;
    check(sd_bus_message_read(call, "s", &name));
    return sd_bus_reply_method_return(call, "o", std::strcmp(name, "mariadb.service") == 0 ? kUnitPath : kAgentPath);
  }
  if (member == "Get") return get(call);
  if (member == "StartTransientUnit") return start(call);
  return sd_bus_reply_method_errorf(call, SD_BUS_ERROR_UNKNOWN_METHOD, "unknown method %s", member.c_str());
}

int FakeSystemd::State::get(sd_bus_message* call) {
  const char* interface = nullptr;
  const char* property = nullptr;
  check(sd_bus_message_read(call, "ss", &interface, &property));
  const std::lock_guard lock(mutex);
  Unit found = unit;
  if (std::strcmp(sd_bus_message_get_path(call), kAgentPath) == 0) {
    found = {.active_state = running.empty() ? "inactive" : "active"};
  }
  const std::map<std::string, std::string> texts{
      {"ActiveState", found.active_state}, {"SubState", found.sub_state}, {"Result", found.result}};
  if (const auto text = texts.find(property); text != texts.end()) {
    return sd_bus_reply_method_return(call, "v", "s", text->second.c_str());
  }
  const std::string name = property;
  if (name == "MainPID") return sd_bus_reply_method_return(call, "v", "u", found.main_pid);
  if (name == "Job") return sd_bus_reply_method_return(call, "v", "(uo)", 0, "/");
  if (name == "InactiveExitTimestamp") return sd_bus_reply_method_return(call, "v", "t", std::uint64_t{found.ran ? 1U : 0U});
  if (name == "InvocationID") return sd_bus_reply_method_return(call, "v", "ay", 2, 0x0a, 0xff);
  return sd_bus_reply_method_errorf(call, SD_BUS_ERROR_UNKNOWN_PROPERTY, "unknown property %s", property);
}

int FakeSystemd::State::start(sd_bus_message* call) {
  const char* name = nullptr;
  const char* mode = nullptr;
  check(sd_bus_message_read(call, "ss", &name, &mode));
  const std::lock_guard lock(mutex);
  if (std::find(running.begin(), running.end(), name) != running.end()) {
    return sd_bus_reply_method_errorf(call, "org.freedesktop.systemd1.UnitExists", "Unit %s was already loaded.", name);
  }
  Started one{name, {}};
  check(sd_bus_message_enter_container(call, 'a', "(sv)"));
  while (sd_bus_message_enter_container(call, 'r', "sv") > 0) {
    const char* property = nullptr;
    check(sd_bus_message_read(call, "s", &property));
    if (std::strcmp(property, "ExecStart") != 0) {
      check(sd_bus_message_skip(call, "v"));
      check(sd_bus_message_exit_container(call));
      continue;
    }
    check(sd_bus_message_enter_container(call, 'v', "a(sasb)"));
    check(sd_bus_message_enter_container(call, 'a', "(sasb)"));
    check(sd_bus_message_enter_container(call, 'r', "sasb"));
    check(sd_bus_message_skip(call, "s"));
    char** words = nullptr;
    check(sd_bus_message_read_strv(call, &words));
    for (char** word = words; *word != nullptr; ++word) {
      one.command.emplace_back(*word);
      std::free(*word);
    }
    std::free(words);
    check(sd_bus_message_skip(call, "b"));
    for (int level = 0; level < 4; ++level) check(sd_bus_message_exit_container(call));
  }
  check(sd_bus_message_exit_container(call));
  check(sd_bus_message_skip(call, "a(sa(sv))"));
  started.push_back(one);
  running.push_back(one.unit);
  return sd_bus_reply_method_return(call, "o", "/org/freedesktop/systemd1/job/1");
}

}  // namespace plan::watch
