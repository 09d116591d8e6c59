// Texts that were met before, each as a digest of 96 bits: two of a billion have the same with a probability of 10^-11.
// The size of these tables limits a search, so they grow one at a time, and by a quarter.
#pragma once

#include <array>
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
  struct Entry {
    std::uint64_t first = 0;                         // 0: free
    std::uint32_t second = 0, number = 0;
  };
  struct Table {
    std::vector<Entry> entries = std::vector<Entry>(16);   // never more than seven eighths are taken
    std::size_t taken = 0;

    [[nodiscard]] std::size_t place_of(const Entry& wanted) const;
    void grow();
  };
  static Entry entry_of(std::string_view text);

  std::array<Table, 64> tables_;
  std::uint32_t size_ = 0;
};

}  // namespace plan::explore
