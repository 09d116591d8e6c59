// A request without TLS and without a proxy, for the health port of another member.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace plan::transport {

// Sends a HEAD request. Returns nothing unless it gets the status 200 in time, and "" if the answer lacks that header.
[[nodiscard]] std::optional<std::string> fetch_header(const std::string& url, const char* name,
                                                      std::chrono::milliseconds timeout);

}  // namespace plan::transport
