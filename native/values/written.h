// What people write for values that JSON and YAML have no form for.
#pragma once

#include "values/value.h"

namespace plan::values {

// As the type has it: where it wants a Timespan, a text such as "5m" or "0:05:00" and a number of seconds become one; where
// it wants a Timestamp, "2026-03-29T01:30:00" and seconds since 1970 do; texts also become a SemVer, a SemVerRange or a URI.
// What the type accepts as it stands remains, and so does what cannot be read.
[[nodiscard]] Value from_written(const types::Type& type, const Value& written);
// False if from_written() returns every value as it is for this type. Aliases are not followed, and count as true.
[[nodiscard]] bool has_written_forms(const types::Type& type);

}  // namespace plan::values
