// systemd by its D-Bus interface: what a unit does, word of each change, and programs that run as units of their own.
//
// One thread owns it. A call that gets no answer in five seconds is an error, as is a bus that is gone: make a new one then.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"

struct sd_bus;

namespace plan::watch {

struct Unit {
  std::string active_state;    // "active", "activating", "failed", …
  std::string sub_state;       // "running", "auto-restart", …
  std::string result;          // "success", "signal", …
  std::string invocation;      // hexadecimal; empty when it was not started
  int main_pid = 0;
  bool job = false;            // something is queued for it
  bool ran = false;            // since the machine booted
};

class Systemd {
 public:
  static Result<std::unique_ptr<Systemd>> connect();
  ~Systemd();
  Systemd(const Systemd&) = delete;
  Systemd& operator=(const Systemd&) = delete;

  [[nodiscard]] Result<Unit> look(const std::string& unit);
  // From now on take_changes() tells of this unit, and only of it.
  Status follow(const std::string& unit);
  // Reads what has arrived. Did the unit change?
  Result<bool> take_changes();
  [[nodiscard]] int descriptor() const;

  // Starts a program as a unit of its own, which lives on without this process. Error "unit.exists": it runs already.
  Status run(const std::string& unit, const std::string& description, const std::vector<std::string>& command);

 private:
  struct State;
  explicit Systemd(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace plan::watch
