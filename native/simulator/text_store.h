// Stores many JSON texts that are nearly the same, such as the snapshots of an engine. A text is cut after each object, and
// each distinct piece is stored once.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "explore/seen.h"

namespace plan::simulator {

class TextStore {
 public:
  using Packed = std::vector<std::uint32_t>;
  [[nodiscard]] Packed pack(std::string_view text);
  [[nodiscard]] std::string unpack(const Packed& packed) const;

 private:
  explore::Seen numbers_;
  std::vector<std::string> pieces_;
};

}  // namespace plan::simulator
