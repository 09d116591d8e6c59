#include "watch/system/systemd.h"

#include <array>
#include <optional>
#include <system_error>

#include <absl/strings/escaping.h>
#include <systemd/sd-bus.h>

namespace plan::watch {
namespace {

constexpr const char* kSystemd = "org.freedesktop.systemd1";
constexpr const char* kManagerPath = "/org/freedesktop/systemd1";
constexpr const char* kManager = "org.freedesktop.systemd1.Manager";
constexpr const char* kUnit = "org.freedesktop.systemd1.Unit";
constexpr const char* kService = "org.freedesktop.systemd1.Service";
constexpr const char* kUnitExists = "org.freedesktop.systemd1.UnitExists";
constexpr std::uint64_t kTimeout = 5'000'000;   // microseconds

struct BusDeleter {
  void operator()(sd_bus* bus) const {
    sd_bus_close(bus);
    sd_bus_unref(bus);
  }
};
struct MessageDeleter {
  void operator()(sd_bus_message* message) const { sd_bus_message_unref(message); }
};
struct SlotDeleter {
  void operator()(sd_bus_slot* slot) const { sd_bus_slot_unref(slot); }
};
using Bus = std::unique_ptr<sd_bus, BusDeleter>;
using Message = std::unique_ptr<sd_bus_message, MessageDeleter>;
using Slot = std::unique_ptr<sd_bus_slot, SlotDeleter>;

Error failure(int code, const std::string& what) {
  return {"systemd", what + ": " + std::generic_category().message(-code)};
}

Result<Message> new_call(sd_bus* bus, const char* path, const char* interface, const char* method) {
  sd_bus_message* call = nullptr;
  const int code = sd_bus_message_new_method_call(bus, &call, kSystemd, path, interface, method);
  if (code < 0) return failure(code, std::string("cannot ask systemd for ") + method);
  return Message(call);
}

Result<Message> send(sd_bus* bus, const Message& call, const std::string& what) {
  sd_bus_error refusal{};
  sd_bus_message* reply = nullptr;
  const int code = sd_bus_call(bus, call.get(), kTimeout, &refusal, &reply);
  if (code >= 0) return Message(reply);
  Error error = refusal.message == nullptr ? failure(code, what) : Error{"systemd", what + ": " + refusal.message};
  if (sd_bus_error_has_name(&refusal, kUnitExists) != 0) error.code = "unit.exists";
  sd_bus_error_free(&refusal);
  return error;
}

Result<Message> call(sd_bus* bus, const char* path, const char* interface, const char* method,
                     std::initializer_list<const char*> arguments) {
  auto request = new_call(bus, path, interface, method);
  if (!request) return request.error();
  for (const char* argument : arguments) {
    const int code = sd_bus_message_append(request->get(), "s", argument);
    if (code < 0) return failure(code, std::string("cannot ask systemd for ") + method);
  }
  return send(bus, *request, std::string("systemd did not answer the call ") + method);
}

// Reads one unit's properties, and keeps the first error.
class Properties {
 public:
  Properties(sd_bus* bus, std::string path) : bus_(bus), path_(std::move(path)) {}
  [[nodiscard]] const std::optional<Error>& error() const { return error_; }

  std::string text(const char* interface, const char* name) {
    const Message value = get(interface, name, "s");
    const char* found = "";
    if (value) check(sd_bus_message_read(value.get(), "s", &found), name);
    return found;
  }
  template <class T>
  T number(const char* interface, const char* name, const char* type) {
    const Message value = get(interface, name, type);
    T found = 0;
    if (value) check(sd_bus_message_read(value.get(), type, &found), name);
    return found;
  }
  std::string hexadecimal(const char* interface, const char* name) {
    const Message value = get(interface, name, "ay");
    const void* bytes = nullptr;
    std::size_t size = 0;
    if (value) check(sd_bus_message_read_array(value.get(), 'y', &bytes, &size), name);
    return absl::BytesToHexString({static_cast<const char*>(bytes), size});
  }
  bool has_job() {
    const Message value = get(kUnit, "Job", "(uo)");
    std::uint32_t id = 0;
    const char* path = nullptr;
    if (value) check(sd_bus_message_read(value.get(), "(uo)", &id, &path), "Job");
    return id != 0;
  }

 private:
  // What it holds is read next.
  Message get(const char* interface, const char* name, const char* type) {
    if (error_) return nullptr;
    auto reply = call(bus_, path_.c_str(), "org.freedesktop.DBus.Properties", "Get", {interface, name});
    if (!reply) {
      error_ = reply.error();
      return nullptr;
    }
    check(sd_bus_message_enter_container(reply->get(), 'v', type), name);
    return error_ ? nullptr : std::move(*reply);
  }
  void check(int code, const char* name) {
    if (code < 0 && !error_) error_ = failure(code, std::string("cannot read the unit's ") + name);
  }

  sd_bus* bus_;
  std::string path_;
  std::optional<Error> error_;
};

// It is loaded for that, if it was not.
Result<std::string> path_of(sd_bus* bus, const std::string& unit) {
  const auto reply = call(bus, kManagerPath, kManager, "LoadUnit", {unit.c_str()});
  if (!reply) return reply.error();
  const char* path = nullptr;
  const int code = sd_bus_message_read(reply->get(), "o", &path);
  if (code < 0) return failure(code, "cannot read the path of " + unit);
  return std::string(path);
}

int note_change(sd_bus_message* /*signal*/, void* changed, sd_bus_error* /*error*/) {
  *static_cast<bool*>(changed) = true;
  return 0;
}

// As StartTransientUnit wants it; the first error stays.
class UnitWriter {
 public:
  explicit UnitWriter(sd_bus_message* message) : message_(message) {}
  template <class... T>
  UnitWriter& add(const char* types, T... values) {
    if (code_ >= 0) code_ = sd_bus_message_append(message_, types, values...);
    return *this;
  }
  UnitWriter& open(char kind, const char* content) {
    if (code_ >= 0) code_ = sd_bus_message_open_container(message_, kind, content);
    return *this;
  }
  UnitWriter& close(int levels) {
    for (int i = 0; i < levels && code_ >= 0; ++i) code_ = sd_bus_message_close_container(message_);
    return *this;
  }
  [[nodiscard]] int code() const { return code_; }

 private:
  sd_bus_message* message_;
  int code_ = 0;
};

int write_unit(sd_bus_message* message, const std::string& unit, const std::string& description,
               const std::vector<std::string>& command) {
  UnitWriter writer(message);
  writer.add("ss", unit.c_str(), "fail").open('a', "(sv)");
  writer.add("(sv)", "Description", "s", description.c_str());
  writer.add("(sv)", "CollectMode", "s", "inactive-or-failed");
  writer.add("(sv)", "Environment", "as", 1, "HOME=/root");
  writer.add("(sv)", "KillMode", "s", "process");   // as Puppet's own unit: what a run started outlives it
  writer.open('r', "sv").add("s", "ExecStart").open('v', "a(sasb)").open('a', "(sasb)").open('r', "sasb");
  writer.add("s", command.front().c_str()).open('a', "s");
  for (const auto& word : command) writer.add("s", word.c_str());
  return writer.close(1).add("b", 0).close(5).add("a(sa(sv))", 0).code();
}

}  // namespace

struct Systemd::State {
  Bus bus;
  bool changed = false;
  Slot slot;   // goes first
};

Systemd::Systemd(std::unique_ptr<State> state) : state_(std::move(state)) {}
Systemd::~Systemd() = default;

Result<std::unique_ptr<Systemd>> Systemd::connect() {
  auto state = std::make_unique<State>();
  sd_bus* bus = nullptr;
  if (const int code = sd_bus_open_system(&bus); code < 0) {
    Error error = failure(code, "the system's D-Bus cannot be reached");
    error.code = "systemd.bus";
    error.help = "install the package dbus";
    return error;
  }
  state->bus.reset(bus);
  // Without a subscriber systemd tells nobody of changes.
  if (const auto done = call(bus, kManagerPath, kManager, "Subscribe", {}); !done) return done.error();
  return std::unique_ptr<Systemd>(new Systemd(std::move(state)));
}

Result<Unit> Systemd::look(const std::string& name) {
  const auto path = path_of(state_->bus.get(), name);
  if (!path) return path.error();
  Properties properties(state_->bus.get(), *path);
  Unit unit{.active_state = properties.text(kUnit, "ActiveState"),
            .sub_state = properties.text(kUnit, "SubState"),
            .result = properties.text(kService, "Result"),
            .invocation = properties.hexadecimal(kUnit, "InvocationID"),
            .main_pid = static_cast<int>(properties.number<std::uint32_t>(kService, "MainPID", "u")),
            .job = properties.has_job(),
            .ran = properties.number<std::uint64_t>(kUnit, "InactiveExitTimestamp", "t") != 0};
  if (properties.error()) return *properties.error();
  return unit;
}

Status Systemd::follow(const std::string& unit) {
  const auto path = path_of(state_->bus.get(), unit);
  if (!path) return path.error();
  // systemd forgets what became of a unit that nobody needs: one that is disabled, and was stopped.
  if (const auto kept = call(state_->bus.get(), path->c_str(), kUnit, "Ref", {}); !kept) return kept.error();
  sd_bus_slot* slot = nullptr;
  const int code = sd_bus_match_signal(state_->bus.get(), &slot, kSystemd, path->c_str(), "org.freedesktop.DBus.Properties",
                                       "PropertiesChanged", note_change, &state_->changed);
  if (code < 0) return failure(code, "cannot subscribe to systemd's signals for " + unit);
  state_->slot.reset(slot);
  return Done{};
}

Result<bool> Systemd::take_changes() {
  int code = 0;
  do {
    code = sd_bus_process(state_->bus.get(), nullptr);
  } while (code > 0);
  if (code < 0) return failure(code, "the connection to the system's D-Bus is lost");
  return std::exchange(state_->changed, false);
}

int Systemd::descriptor() const { return sd_bus_get_fd(state_->bus.get()); }

Status Systemd::run(const std::string& unit, const std::string& description, const std::vector<std::string>& command) {
  auto request = new_call(state_->bus.get(), kManagerPath, kManager, "StartTransientUnit");
  if (!request) return request.error();
  if (const int code = write_unit(request->get(), unit, description, command); code < 0) {
    return failure(code, "cannot build the request to start " + unit);
  }
  const auto reply = send(state_->bus.get(), *request, "systemd did not start " + unit);
  return reply ? Status(Done{}) : Status(reply.error());
}

}  // namespace plan::watch
