// What the state of the database server's unit means.
#pragma once

#include "watch/member/seen.h"
#include "watch/system/systemd.h"

namespace plan::watch {

// `released`: the plan of the member lets the server run (/var/lib/galera-member/released).
[[nodiscard]] Server server_state(const Unit& unit, bool released);

}  // namespace plan::watch
