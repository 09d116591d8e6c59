// Hashes: entries in the order of their keys' first appearance, and above a few entries an index by open addressing
// whose slots hold the number of an entry plus one.
#include <algorithm>
#include <utility>

#include "base/work.h"
#include "values/objects.h"
#include "values/value.h"

namespace plan::values {

namespace {

void put(std::vector<std::uint32_t>& index, std::size_t hash, std::uint32_t entry) {
  const std::size_t mask = index.size() - 1;
  std::size_t slot = hash & mask;
  while (index[slot] != 0) slot = (slot + 1) & mask;
  index[slot] = entry + 1;
}

void rebuild(HashObject& hash) {
  if (hash.entries.size() <= kUnindexed) {
    hash.index.clear();
    return;
  }
  std::size_t slots = 32;
  while (slots < hash.entries.size() * 2) slots *= 2;
  hash.index.assign(slots, 0);
  for (std::size_t i = 0; i < hash.entries.size(); ++i) put(hash.index, hash_of(hash.entries[i].key), static_cast<std::uint32_t>(i));
}

// `code` gives the key's hash_of(), which only an index needs.
template <class Code, class Matches>
const Value* look_up(const HashObject& hash, const Code& code, const Matches& matches) {
  if (hash.index.empty()) {
    for (const HashEntry& entry : hash.entries) {
      if (matches(entry.key)) return &entry.value;
    }
    return nullptr;
  }
  const std::size_t mask = hash.index.size() - 1;
  for (std::size_t slot = code() & mask; hash.index[slot] != 0; slot = (slot + 1) & mask) {
    const HashEntry& entry = hash.entries[hash.index[slot] - 1];
    if (matches(entry.key)) return &entry.value;
  }
  return nullptr;
}

}  // namespace

// Long keys count as work, as all other values do.
const Value* HashObject::find_any(const Value& key) const {
  constexpr std::size_t kLongKey = 256;
  if (key.is(Kind::string) && string_of(key).size < kLongKey) return find_text(string_of(key).text(), string_of(key).tag);
  return look_up(*this, [&] { return hash_of(key); }, [&](const Value& other) { return same(other, key); });
}

const Value* HashObject::find(std::string_view key) const { return find_text(key, tag_of(key)); }

const Value* HashObject::find_text(std::string_view key, std::uint64_t tag) const {
  return look_up(*this, [&] { return hash_of_string(key, tag); }, [&](const Value& other) {
    if (has_tag(other, tag) && (key.size() <= kExactTag || same_text(string_of(other).text(), key))) return true;
    if (!index.empty()) Work::spend(1);      // many keys may have one code
    return false;
  });
}

HashBuilder::HashBuilder(const HashObject& start) {
  hash_.entries = start.entries;
  hash_.index = start.index;
}

HashBuilder::~HashBuilder() = default;

HashBuilder& HashBuilder::set(Value key, Value value) {
  Work::spend(1);
  if (const Value* known = hash_.find(key)) {
    *const_cast<Value*>(known) = std::move(value);
    return *this;
  }
  hash_.entries.push_back({std::move(key), std::move(value)});
  const bool crowded = hash_.index.size() < hash_.entries.size() * 2;
  if (hash_.entries.size() > kUnindexed && crowded) {
    rebuild(hash_);
  } else if (!hash_.index.empty()) {
    put(hash_.index, hash_of(hash_.entries.back().key), static_cast<std::uint32_t>(hash_.entries.size() - 1));
  }
  return *this;
}

bool HashBuilder::remove(const Value& key) {
  Work::spend(1);
  const Value* known = hash_.find(key);
  if (known == nullptr) return false;
  hash_.entries.erase(std::find_if(hash_.entries.begin(), hash_.entries.end(), [&](const HashEntry& entry) { return &entry.value == known; }));
  rebuild(hash_);
  return true;
}

Value HashBuilder::build() {
  std::uint32_t deepest = 0;
  for (const HashEntry& entry : hash_.entries) deepest = std::max({deepest, depth_of(entry.key), depth_of(entry.value)});
  const std::uint32_t depth = depth_around(deepest);
  auto* hash = new HashObject;
  hash->depth = depth;
  hash->entries.swap(hash_.entries);
  hash->index.swap(hash_.index);
  return {Kind::hash, hash};
}

}  // namespace plan::values
