// A request without TLS and without a proxy, for the health port of another member.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace plan::transport {

// Without a path. `host` may be an IPv6 address without brackets.
[[nodiscard]] std::string http_url(const std::string& host, std::uint16_t port);

// Sends a HEAD request. Returns nothing unless it gets the status 200 in time, and "" if the answer lacks that header.
[[nodiscard]] std::optional<std::string> fetch_header(const std::string& url, const char* name,
                                                      std::chrono::milliseconds timeout);

}  // namespace plan::transport
