#include "protocol/path.h"

#include "base/percent.h"
#include "protocol/exchange.h"

namespace plan::protocol {

namespace {

constexpr std::string_view kExchange = "/exchange", kWatch = "/watch";

Error not_found(std::string_view target) {
  return Error{"not_found", "there is nothing at '" + std::string(target) + "'",
               "An exchange is POST /plan/v1/processes/{certname}/{resource}/exchange."};
}

// The process of /plan/v1/processes/{certname}/{resource}CALL.
Result<values::ProcessIdentity> read_process_path(std::string_view target, std::string_view call) {
  std::string_view rest = target;
  if (!rest.starts_with(kProcessesPrefix)) return not_found(target);
  rest.remove_prefix(kProcessesPrefix.size());
  if (!rest.ends_with(call)) return not_found(target);
  rest.remove_suffix(call.size());
  const auto slash = rest.find('/');
  if (slash == std::string_view::npos || rest.find('/', slash + 1) != std::string_view::npos) return not_found(target);
  const auto certname = percent_decode(rest.substr(0, slash));
  const auto resource = percent_decode(rest.substr(slash + 1));
  if (!certname || !resource || certname->empty() || resource->empty()) {
    return Error{"malformed", "the path '" + std::string(target) + "' must contain a percent-encoded certname and resource"};
  }
  return values::ProcessIdentity{*certname, *resource};
}

}  // namespace

std::string exchange_path(const values::ProcessIdentity& member) {
  return std::string(kProcessesPrefix) + percent_encode(member.certname) + "/" + percent_encode(member.resource) +
         std::string(kExchange);
}

bool is_watch_path(std::string_view target) { return target.starts_with(kProcessesPrefix) && target.ends_with(kWatch); }

Result<values::ProcessIdentity> read_watch_path(std::string_view target) { return read_process_path(target, kWatch); }

Result<values::ProcessIdentity> read_exchange_path(std::string_view target) { return read_process_path(target, kExchange); }

}  // namespace plan::protocol
