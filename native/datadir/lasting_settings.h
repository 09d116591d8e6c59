// The settings whose values an installation keeps from its making. With other values no server starts on its files.
#pragma once

#include <string_view>

#include "datadir/options.h"

namespace plan::datadir {

[[nodiscard]] bool has_lasting_setting(const Options& options);

// Whether mariadbd says in this log that it refuses the files for such a setting
[[nodiscard]] bool refuses_for_lasting_setting(std::string_view log);

}  // namespace plan::datadir
