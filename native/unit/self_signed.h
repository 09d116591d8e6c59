// The member's self-signed certificate, with which a server before MariaDB 11.4 offers TLS to clients.
//
// The server gets it by arguments. In an option file, the transfer scripts and private servers would use it, too, and
// it would outlast an upgrade to MariaDB 11.4. lib/puppet_x/galera/member/self_signed_certificate.rb writes it.
#pragma once

#include <optional>
#include <string>

#include "datadir/options.h"
#include "unit/server_settings.h"

namespace plan::unit {

// Nothing if the file is missing or cut short: the server would not start with it.
[[nodiscard]] std::optional<std::string> self_signed_file();

[[nodiscard]] bool wants_self_signed(const ServerSettings& settings, const datadir::Options& options);

}  // namespace plan::unit
