#include "unit/self_signed.h"

#include <absl/strings/ascii.h>

#include "base/files.h"
#include "unit/environment.h"

namespace plan::unit {

std::optional<std::string> self_signed_file() {
  const std::string path = state_directory() / "tls/self-signed.pem";
  const std::string pem = read_file(path).value_or("");
  return pem.ends_with("-----END CERTIFICATE-----\n") ? std::optional(path) : std::nullopt;
}

bool wants_self_signed(const ServerSettings& settings, const datadir::Options& options) {
  // Later releases make a certificate of their own, and only that one can their clients verify by the password.
  if (!settings.release || *settings.release >= datadir::Release{11, 4}) return false;
  bool is_enterprise = false, provider_has_own_tls = false;
  for (const std::string& text : options) {
    const datadir::Option option(text);
    const std::string name = option.stem(), value = absl::AsciiStrToLower(option.value.value_or(""));
    // require_secure_transport does not count: without a certificate it would lock all clients out.
    if (name == "ssl" || name.starts_with("ssl_") || name.starts_with("tls_v")) return false;
    is_enterprise |= name == "wsrep_provider" && value.find("enterprise") != std::string::npos;
    provider_has_own_tls |= name == "wsrep_ssl_mode" && value == "provider";
  }
  // MariaDB Enterprise would replicate with the certificate, and the other members would refuse it.
  return !is_enterprise || provider_has_own_tls;
}

}  // namespace plan::unit
