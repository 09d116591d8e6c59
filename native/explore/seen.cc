#include "explore/seen.h"

#include <functional>
#include <utility>

#include <boost/container_hash/hash.hpp>

namespace plan::explore {

Seen::Entry Seen::entry_of(std::string_view text) {
  const std::uint64_t sum = boost::hash_range(text.begin(), text.end());     // two unrelated hash functions
  return {std::hash<std::string_view>()(text) | 1U, static_cast<std::uint32_t>(sum ^ sum >> 32U)};
}

// Where it is, or would be.
std::size_t Seen::Table::place_of(const Entry& wanted) const {
  std::size_t at = (wanted.first >> 32U) * entries.size() >> 32U;
  while (entries[at].first != 0 && (entries[at].first != wanted.first || entries[at].second != wanted.second)) {
    if (++at == entries.size()) at = 0;
  }
  return at;
}

void Seen::Table::grow() {
  const std::vector<Entry> old = std::exchange(entries, std::vector<Entry>(entries.size() + entries.size() / 4));
  for (const Entry& one : old) {
    if (one.first != 0) entries[place_of(one)] = one;
  }
}

bool Seen::contains(std::string_view text) const {
  const Entry wanted = entry_of(text);
  const Table& table = tables_[wanted.second % tables_.size()];
  return table.entries[table.place_of(wanted)].first != 0;
}

Seen::Met Seen::insert(std::string_view text) {
  const Entry wanted = entry_of(text);
  Table& table = tables_[wanted.second % tables_.size()];
  Entry& found = table.entries[table.place_of(wanted)];
  if (found.first != 0) return {found.number, false};
  found = {wanted.first, wanted.second, size_};
  if (++table.taken * 8 > table.entries.size() * 7) table.grow();
  return {size_++, true};
}

}  // namespace plan::explore
