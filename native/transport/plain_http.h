// A request without TLS and without a proxy, for the health port of another member.
#pragma once

#include <chrono>
#include <string>

namespace plan::transport {

// Whether a HEAD request gets the status 200 in time.
[[nodiscard]] bool answers_ok(const std::string& url, std::chrono::milliseconds timeout);

}  // namespace plan::transport
