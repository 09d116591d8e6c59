// The bytes by which a small world recognises a state.
#pragma once

#include <array>
#include <cstring>
#include <string_view>
#include <type_traits>

#include "base/assert.h"

namespace plan::simulator {

class Key {
 public:
  template <class... Parts>
  void put(Parts... parts) {
    static_assert((std::has_unique_object_representations_v<Parts> && ...));
    PLAN_ASSERT(size_ + (sizeof parts + ...) <= bytes_.size());
    std::size_t at = size_;
    ((std::memcpy(&bytes_[at], &parts, sizeof parts), at += sizeof parts), ...);
    size_ = at;
  }
  [[nodiscard]] std::string_view text() const { return {bytes_.data(), size_}; }

 private:
  std::array<char, 256> bytes_{};
  std::size_t size_ = 0;
};

}  // namespace plan::simulator
