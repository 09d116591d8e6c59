// Keeps pages of other sites from using an operator's browser against the API. The browser would lend them its client
// certificate, and through DNS rebinding its access to loopback.
#pragma once

#include <optional>
#include <string_view>

#include "base/result.h"
#include "orchestrator/http/request_reader.h"

namespace plan::orchestrator::http {

// Refuses a POST with a foreign Origin (forbidden), or whose Content-Type is not JSON (unsupported_media_type).
[[nodiscard]] std::optional<Error> check_post(const RequestHead& head);

// For the listener without TLS. Refuses a Host that somebody else's DNS could point at loopback (forbidden). Any port
// is accepted, because a tunnel may use another one.
[[nodiscard]] std::optional<Error> check_local_host(const RequestHead& head, std::string_view own_certname);

}  // namespace plan::orchestrator::http
