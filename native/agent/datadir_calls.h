// What Ruby asks of the library in native/datadir. lib/puppet_x/galera/mariadb/datadir_library.rb is the other side.
#pragma once

#include <string>
#include <string_view>

namespace plan::agent {

// `call`: a function's name and its arguments, separated by NUL bytes, since paths and options need not be UTF-8.
// Returns JSON: {"result": …}, or {"errno": …, "message": …} if a file operation has failed.
[[nodiscard]] std::string call_datadir(std::string_view call);

}  // namespace plan::agent
