// Connections to the port on which a joiner receives an incremental state transfer (IST).
//
// Galera's donor connects to it in its applier, so a firewall that drops those packets stops the writes of all members
// until the attempt times out. The joiner is never told, and then waits for ever.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "base/descriptor.h"

namespace plan::watch {

constexpr int kIstPort = 4568;

// The address of a joiner to which this server is trying to connect. It needs Linux 5.6.
[[nodiscard]] std::optional<std::string> awaited_joiner(int pid, int port = kIstPort);

// A test connection ends after this time, before Linux repeats it. A late one would be taken for the donor's.
constexpr std::chrono::milliseconds kKnockTime{900};
// Begins a test connection to an IP address, without waiting. Invalid after a failure.
[[nodiscard]] Descriptor knock(const std::string& address, int port);

// Invalid after a failure, such as a port that is in use.
[[nodiscard]] Descriptor listen_for_knocks(const std::string& address, int port);
[[nodiscard]] bool await_knock(const Descriptor& listener, std::chrono::milliseconds time);

}  // namespace plan::watch
