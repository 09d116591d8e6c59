// Keeps a server from starting while no donor can reach its port for incremental transfers (system/transfer_port.h).
//
// Before the start, this member listens on that port, and asks the health ports of the others to connect to it. It
// waits only if members that serve have tried, and none has come through. In any doubt the server starts.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/descriptor.h"
#include "watch/duties/availability.h"
#include "watch/system/transfer_port.h"

namespace plan::watch {

constexpr std::string_view kKnockPath = "/knock/";  // and the address of the member that asks

// The side of the member that is asked. One thread owns it.
class Knocker {
 public:
  explicit Knocker(int port = kIstPort) : port_(port) {}

  // It connects only to the `peer` that has asked, and only if that is the `address` that it has named.
  [[nodiscard]] Availability answer(const std::optional<Seen>& server, const std::string& peer,
                                    std::string_view address);

 private:
  int port_;
  std::deque<Descriptor> connections_;
};

struct JoinerAddresses {
  std::string own;
  std::vector<std::string> peers;  // hosts
  int port = kIstPort;
};

// From the server's options. Nothing if it has no IP address there, or receives transfers on another address or port.
[[nodiscard]] std::optional<JoinerAddresses> joiner_addresses(const std::vector<std::string>& options);

[[nodiscard]] bool is_ist_port_closed(const JoinerAddresses& addresses, std::uint16_t health_port);

// The service records its health port in its directory, for the starts of the server.
void record_health_port(const std::string& directory, std::optional<std::uint16_t> port);
// `status`: the directory of the status files, in which it shows that it waits
void await_open_port(const std::string& directory, const std::string& status,
                     const std::function<std::vector<std::string>()>& options);

}  // namespace plan::watch
