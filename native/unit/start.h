// The command that starts a member's server.
#pragma once

#include <filesystem>
#include <functional>
#include <variant>

#include "unit/start_rule.h"

namespace plan::unit {

// Decides, and meanwhile adds to `facts` what the decision asks for. `recover` gets the server's arguments, and must
// set `facts.recovery`.
[[nodiscard]] std::variant<Refusal, Start> reach_decision(StartFacts& facts,
                                                          const std::function<void(const Words&)>& recover);

// Replaces this process by mariadbd, or throws. `scripts`: the folder of the module's scripts.
[[noreturn]] void start_server(const Words& arguments, const std::filesystem::path& scripts);

}  // namespace plan::unit
