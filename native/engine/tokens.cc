#include "engine/tokens.h"

#include <algorithm>
#include <bit>
#include <memory>
#include <new>

#include "base/assert.h"

namespace plan::engine {

using values::Kind;
using values::Value;

namespace {

// Never kNoKey.
Key mix(std::uint64_t x) {
  x ^= x >> 32;
  x *= 0x9E3779B97F4A7C15ULL;
  x ^= x >> 29;
  return static_cast<Key>(x * 0xBF58476D1CE4E5B9ULL >> 32) | Key{1} << 31;
}

// 1 == 1.0, so integers count as floats. Large integers may share a key.
Key key_of_number(double number) { return mix(std::bit_cast<std::uint64_t>(number + 0.0)); }      // -0.0 + 0.0 is 0.0

[[gnu::noinline]] Key key_of_text(std::string_view text) {
  std::uint64_t hash = 0xCBF29CE484222325ULL;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x80) return kNoKey;
    hash = (hash ^ (byte >= 'A' && byte <= 'Z' ? byte | 0x20U : byte)) * 0x100000001B3ULL;
  }
  return mix(hash);
}

[[gnu::noinline]] Key key_of_process(const values::ProcessIdentity& identity) {
  return mix(std::hash<std::string>{}(identity.certname) * 31 + std::hash<std::string>{}(identity.resource));
}

}  // namespace

Key equality_key(const Value* value) {
  if (!value) return kNoKey;
  switch (value->kind()) {
    case Kind::undef: return 1;
    case Kind::boolean: return value->as_boolean() ? 2 : 3;
    case Kind::integer: return key_of_number(static_cast<double>(value->as_integer()));
    case Kind::floating: return key_of_number(value->as_float());
    case Kind::string: return key_of_text(value->as_string());
    case Kind::process: return key_of_process(value->as_process().identity);
    case Kind::default_: case Kind::array: case Kind::hash: case Kind::regexp: case Kind::type: case Kind::sensitive:
    case Kind::timespan: case Kind::timestamp: case Kind::semver: case Kind::semver_range: case Kind::uri: case Kind::binary:
    case Kind::queue: case Kind::resource:
      break;
  }
  return kNoKey;
}

// ------------------------------------------------------------------------------------------------ index

void TokenIndex::rebuild(const Token* block, std::uint32_t count, std::uint32_t capacity) {
  block_ = block;
  mask_ = std::bit_ceil(2 * capacity) - 1;
  entries_.assign(capacity, Entry());
  chains_.assign(std::size_t{mask_} + 2, Chain());
  for (std::uint32_t position = 0; position < count; ++position) {
    if (!block[position].is_gap()) add(position);
  }
}

void TokenIndex::add(std::uint32_t position) {
  const Key key = equality_key(follow(block_[position].value, *path_));
  const std::uint32_t slot = key == kNoKey ? mask_ + 1 : slot_of(key);
  Chain& chain = chains_[slot];
  entries_[position] = {kEnd, slot};
  (chain.last == kEnd ? chain.first : entries_[chain.last].next) = position;
  chain.key = key;
  chain.last = position;
}

void TokenIndex::clear(std::uint32_t count) {
  for (std::uint32_t position = 0; position < count; ++position) chains_[entries_[position].slot] = Chain();
}

// ------------------------------------------------------------------------------------------------ list

void TokenList::Free::operator()(Block* block) const noexcept {
  std::destroy_n(block->tokens(), block->count);
  std::destroy_at(block);
  ::operator delete(block);
}

TokenList::BlockPtr TokenList::make_block(std::uint32_t capacity) {
  auto* block = new (::operator new(sizeof(Block) + capacity * sizeof(Token))) Block;
  block->capacity = capacity;
  return BlockPtr(block);
}

TokenList::TokenList(const TokenList& other) {
  if (other.empty()) return;
  block_ = make_block(other.block_->live);
  for (const Token& token : other) std::construct_at(block_->tokens() + block_->count++, token);
  block_->live = block_->count;
  block_->newest = other.block_->newest;
}

TokenList::Iterator TokenList::from(std::uint64_t serial) const {
  const Token* at = std::lower_bound(first(), stop(), serial,
                                     [](const Token& token, std::uint64_t wanted) { return token.serial < wanted; });
  return {at, stop()};
}

const Token* TokenList::find(std::uint64_t serial) const {
  const Iterator at = from(serial);
  return at != end() && at->serial == serial ? &*at : nullptr;
}

// Closes the gaps when they are half of what is there; else the list grows.
void TokenList::make_room() {
  if (!block_) {
    block_ = make_block(1);
    return;
  }
  const std::uint32_t capacity = std::max<std::uint32_t>(4, block_->live * 2);
  BlockPtr next = make_block(block_->live * 2 < block_->capacity ? block_->capacity : capacity);
  for (Token* token = block_->tokens() + block_->head; token != block_->tokens() + block_->count; ++token) {
    if (token->is_gap()) continue;
    std::construct_at(next->tokens() + next->count++, std::move(*token));
  }
  next->live = next->count;
  next->newest = block_->newest;
  next->indexes = std::move(block_->indexes);
  block_ = std::move(next);
  for (TokenIndex& index : block_->indexes) index.rebuild(block_->tokens(), block_->count, block_->capacity);
}

void TokenList::clear() {
  if (!block_) return;
  std::destroy_n(block_->tokens(), block_->count);
  begin_again();
}

TokenIndex& TokenList::make_index(const PathPtr& path) const {
  TokenIndex& index = block_->indexes.emplace_front(path);
  index.rebuild(block_->tokens(), block_->count, block_->capacity);
  return index;
}

}  // namespace plan::engine
