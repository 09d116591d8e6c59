#include "orchestrator/http/cross_site.h"

#include <string>

#include <arpa/inet.h>

#include "base/printable.h"
#include "types/text.h"

namespace plan::orchestrator::http {
namespace {

using types::ascii_downcase;

bool is_same_origin(const std::string& origin, const std::string& host) {
  return origin == "https://" + host || origin == "http://" + host;
}

// `curl --data` and Ruby's Net::HTTP label every body as a form, so scripts send JSON that way. A browser's form is
// caught by its Origin.
bool is_accepted_type(std::string_view content_type) {
  const std::string type = ascii_downcase(content_type.substr(0, content_type.find_first_of("; \t")));
  return type.empty() || type == "application/json" || type == "application/x-www-form-urlencoded";
}

// Without port, brackets and final dot.
std::string name_of(std::string_view host) {
  host = host.starts_with('[') ? host.substr(1, host.find(']') - 1) : host.substr(0, host.find(':'));
  if (host.ends_with('.')) host.remove_suffix(1);
  return ascii_downcase(host);
}

bool is_ip_address(const std::string& name) {
  in6_addr address{};
  return ::inet_pton(AF_INET, name.c_str(), &address) == 1 || ::inet_pton(AF_INET6, name.c_str(), &address) == 1;
}

}  // namespace

std::optional<Error> check_post(const RequestHead& head) {
  if (head.method != "POST") return std::nullopt;
  if (head.origin && !is_same_origin(ascii_downcase(*head.origin), ascii_downcase(head.host))) {
    return Error{"forbidden", "a page of another site may not send a POST", "Use 'puppet galera' or planctl."};
  }
  if (!is_accepted_type(head.content_type)) {
    return Error{"unsupported_media_type", "the body of a POST must be JSON", "Send 'Content-Type: application/json'."};
  }
  return std::nullopt;
}

std::optional<Error> check_local_host(const RequestHead& head, std::string_view own_certname) {
  const std::string name = name_of(head.host);
  const bool localhost = name == "localhost" || name == "localhost.localdomain" || name.ends_with(".localhost");
  if (localhost || name == own_certname || is_ip_address(name)) return std::nullopt;
  return Error{"forbidden", "this listener does not serve the host '" + printable(head.host) + "'",
               "Use localhost or an IP address in the URL. A reverse proxy must send one of these as Host."};
}

}  // namespace plan::orchestrator::http
