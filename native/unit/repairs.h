// Carries out the steps that decide_start() returns.
#pragma once

#include <filesystem>
#include <string>

#include "datadir/directory.h"
#include "unit/start_rule.h"

namespace plan::unit {

// `scripts`: the folder of the module's scripts. Throws Failure or FileError, and the server must then not start.
void carry_out(const Step& step, const StartFacts& facts, Way way, const std::filesystem::path& scripts);

// For an operator, to follow "it would"
[[nodiscard]] std::string describe(const Step& step, const StartFacts& facts);

void return_hidden_data(const datadir::Directory& datadir);

}  // namespace plan::unit
