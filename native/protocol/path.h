// The paths of the members' calls.
#pragma once

#include <string_view>

namespace plan::protocol {

inline constexpr std::string_view kProcessesPrefix = "/plan/v1/processes/";

}  // namespace plan::protocol
