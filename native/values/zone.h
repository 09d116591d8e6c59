// Time zones, as the engine's clock needs them.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

namespace plan::values {

// Takes seconds since 1970, and returns by how many seconds the zone's clocks are ahead of UTC then.
using Zone = std::function<std::int64_t(std::int64_t)>;

// The zones that there are. The same answers always: an engine asks them.
class Zones {
 public:
  virtual ~Zones() = default;
  // "Europe/Berlin"; "" is that of the machine. Null: there is no such zone.
  [[nodiscard]] virtual const Zone* find(std::string_view name) const = 0;
};

}  // namespace plan::values
