// Answers the health checks of load balancers: HTTP, any method, 200 or 503. One thread serves all of them, and a
// client that is slow, or says nothing, keeps nobody else waiting. One that sends no request is answered, too.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"
#include "watch/duties/availability.h"

namespace plan::watch {

class HealthServer {
 public:
  struct Request {
    std::string peer;          // the IP address of the client
    std::string_view path;     // without a query or a final slash
    std::string_view query;
    bool complete = true;      // its first line has come in time
  };
  using Ask = std::function<Availability(const Request&)>;

  // Listens on `host`, an IP address, or on all; port 0 takes a free one. `ask` is called by the thread for each request, and must not wait.
  static Result<std::unique_ptr<HealthServer>> listen(std::uint16_t port, Ask ask, const std::string& host = "");
  ~HealthServer();
  HealthServer(const HealthServer&) = delete;
  HealthServer& operator=(const HealthServer&) = delete;

  [[nodiscard]] std::uint16_t port() const;

 private:
  struct State;
  explicit HealthServer(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace plan::watch
