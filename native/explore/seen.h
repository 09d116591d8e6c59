// Texts that were met before, each as 128 bits in a table without anything else: two of a billion have the same with a
// probability of 10^-21.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace plan::explore {

class Seen {
 public:
  struct Met {
    std::uint32_t number = 0;                        // from 0 on, in the order in which they were new
    bool is_new = false;
  };
  Met insert(std::string_view text);
  [[nodiscard]] bool contains(std::string_view text) const;
  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  struct Digest {
    std::uint64_t first = 0, second = 0;             // both 0: no text
    friend bool operator==(const Digest&, const Digest&) = default;
  };
  static Digest digest_of(std::string_view text);
  [[nodiscard]] std::size_t place_of(const Digest& digest) const;
  void grow();

  std::vector<Digest> places_ = std::vector<Digest>(1024);   // a power of two; never more than seven eighths are taken
  std::vector<std::uint32_t> numbers_ = std::vector<std::uint32_t>(1024);
  std::uint32_t size_ = 0;
};

}  // namespace plan::explore
