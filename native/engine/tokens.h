// The tokens of one place, oldest first, and indexes over them by parts of their values. Internal to the engine.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <forward_list>
#include <memory>
#include <vector>

#include "engine/engine.h"
#include "values/value.h"

namespace plan::engine {

struct Token {
  values::Value value;
  values::Value from;            // the process that sent it, or undef
  Instant arrived;
  std::uint64_t serial = 0;      // its age and its version: larger is newer, across the engine
  [[nodiscard]] bool is_gap() const { return arrived == Instant::min(); }      // it was taken
};

// One step into a value: an array's item or a hash's entry, whichever the value is.
struct PathStep {
  values::Value key;             // of a hash
  std::int64_t position = -1;    // of an array; -1: the step is none into an array
  friend bool operator==(const PathStep& a, const PathStep& b) {
    return a.position == b.position && values::same(a.key, b.key);
  }
};
using Path = std::vector<PathStep>;
using PathPtr = std::shared_ptr<const Path>;
// Null when the value has no such part, or parts of it are no plain data.
[[nodiscard]] inline const values::Value* follow(const values::Value& value, const Path& path) {
  const values::Value* at = &value;
  for (const PathStep& step : path) {
    if (at->is(values::Kind::hash)) at = at->as_hash().find(step.key);
    else if (at->is(values::Kind::array) && static_cast<std::size_t>(step.position) < at->as_array().size()) at = at->as_array().data() + step.position;
    else at = nullptr;
    if (!at) break;
  }
  return at;
}

// Values that are equal by Puppet's `==` have the same key. kNoKey for null and for what cannot be told by a key: collections,
// and text beyond ASCII, whose case folds in more ways than one.
using Key = std::uint32_t;
inline constexpr Key kNoKey = 0;
[[nodiscard]] Key equality_key(const values::Value* value);

// An index is made only for lists at least this long. Once there, it serves shorter ones, too.
inline constexpr std::size_t kWorthAnIndex = 8;

// Which tokens of a place have which key: for each key a chain of positions in the list's block, oldest first.
class TokenIndex {
  static constexpr std::uint32_t kEnd = UINT32_MAX;

 public:
  explicit TokenIndex(PathPtr path) : path_(std::move(path)) {}
  [[nodiscard]] bool is_by(const PathPtr& path) const { return path == path_ || *path == *path_; }
  void rebuild(const Token* block, std::uint32_t count, std::uint32_t capacity);
  void add(std::uint32_t position);
  void clear(std::uint32_t count);         // the block, which had so many positions in use, is empty

  // Goes over the tokens that may have a key, oldest first.
  class Cursor {
   public:
    [[nodiscard]] const Token* next() {    // null at the end
      const std::uint32_t keyed = index_->skip_gaps(*keyed_), unkeyed = index_->skip_gaps(*unkeyed_);
      const std::uint32_t at = std::min(keyed, unkeyed);
      if (at == kEnd) return nullptr;
      (at == keyed ? keyed_ : unkeyed_) = &index_->entries_[at].next;
      return index_->block_ + at;
    }

   private:
    friend class TokenIndex;
    Cursor(TokenIndex& index, Key key) : index_(&index), keyed_(&index.chains_[index.slot_of(key)].first), unkeyed_(&index.chains_.back().first) {}
    TokenIndex* index_;
    std::uint32_t *keyed_, *unkeyed_;      // the link to the next position of either chain
  };
  [[nodiscard]] Cursor find(Key key) { return {*this, key}; }

 private:
  struct Entry {
    std::uint32_t next = kEnd;
    std::uint32_t slot = 0;      // of its chain
  };
  struct Chain {
    Key key = kNoKey;
    std::uint32_t first = kEnd, last = kEnd;
  };
  // The key's own, or the free one where it would be.
  [[nodiscard]] std::uint32_t slot_of(Key key) const {
    std::uint32_t at = key & mask_;
    while (chains_[at].key != key && chains_[at].key != kNoKey) at = (at + 1) & mask_;
    return at;
  }
  // The first token from this link on. Gaps are unlinked on the way, except at the end, where the chain grows.
  [[nodiscard]] std::uint32_t skip_gaps(std::uint32_t& link) {
    for (; link != kEnd && block_[link].is_gap(); link = entries_[link].next) {
      if (entries_[link].next == kEnd) return kEnd;
    }
    return link;
  }

  PathPtr path_;
  const Token* block_ = nullptr;
  std::vector<Entry> entries_;   // by position
  std::vector<Chain> chains_;    // by open addressing, at most half of them taken; then that of the tokens without a key
  std::uint32_t mask_ = 0;
};

// A token that was taken leaves a gap, closed when gaps prevail: taking one costs O(1) wherever it stands, and no other
// moves before the next push. An empty list is one pointer.
class TokenList {
 public:
  class Iterator {
   public:
    Iterator(const Token* at, const Token* end) : at_(at), end_(end) { skip(); }
    const Token& operator*() const { return *at_; }
    const Token* operator->() const { return at_; }
    Iterator& operator++() { ++at_; skip(); return *this; }
    friend bool operator==(const Iterator& a, const Iterator& b) { return a.at_ == b.at_; }

   private:
    void skip() { while (at_ != end_ && at_->is_gap()) ++at_; }
    const Token* at_;
    const Token* end_;
  };

  TokenList() = default;
  TokenList(const TokenList& other);       // without gaps and indexes
  TokenList(TokenList&&) noexcept = default;
  TokenList& operator=(const TokenList& other) { return *this = TokenList(other); }
  TokenList& operator=(TokenList&&) noexcept = default;
  ~TokenList() = default;

  [[nodiscard]] std::size_t size() const { return block_ ? block_->live : 0; }
  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] Iterator begin() const { return {first(), stop()}; }
  [[nodiscard]] Iterator end() const { return {stop(), stop()}; }
  [[nodiscard]] Iterator from(std::uint64_t serial) const;       // the first of this age or newer
  [[nodiscard]] const Token& front() const { return *begin(); }
  [[nodiscard]] Iterator newer_than(std::uint64_t serial) const; // as `from`, where few are newer
  [[nodiscard]] std::uint64_t newest() const { return block_ ? block_->newest : 0; }   // the last that came, there or not
  [[nodiscard]] const Token* find(std::uint64_t serial) const;   // null when it is not there
  void push(values::Value&& value, values::Value&& from, Instant arrived, std::uint64_t serial);      // newer than all that are there
  values::Value take(const Token* token);                        // one of them
  void clear();

  // The index over a part of the tokens' values, made when it is asked for first; null while the list is too short for one.
  // Changes nothing that is seen.
  [[nodiscard]] TokenIndex* index(const PathPtr& path) const;

 private:
  // Followed in memory by `capacity` tokens, of which `count` are made.
  struct Block {
    std::uint32_t head = 0;      // gaps before the first token
    std::uint32_t count = 0, capacity = 0;
    std::uint32_t live = 0;
    std::uint64_t newest = 0;
    std::forward_list<TokenIndex> indexes;
    [[nodiscard]] Token* tokens() { return reinterpret_cast<Token*>(this + 1); }
  };
  struct Free { void operator()(Block* block) const noexcept; };
  using BlockPtr = std::unique_ptr<Block, Free>;
  static_assert(alignof(Token) <= alignof(Block) && sizeof(Block) % alignof(Token) == 0);

  [[nodiscard]] static BlockPtr make_block(std::uint32_t capacity);
  [[nodiscard]] const Token* first() const { return block_ ? block_->tokens() + block_->head : nullptr; }
  [[nodiscard]] const Token* stop() const { return block_ ? block_->tokens() + block_->count : nullptr; }
  [[nodiscard]] TokenIndex& make_index(const PathPtr& path) const;
  void begin_again();            // there are only gaps
  void make_room();
  BlockPtr block_;
};

inline TokenList::Iterator TokenList::newer_than(std::uint64_t serial) const {
  const Token* at = stop();
  while (at != first() && (at - 1)->serial > serial) --at;
  return {at, stop()};
}

inline void TokenList::push(values::Value&& value, values::Value&& from, Instant arrived, std::uint64_t serial) {
  if (!block_ || block_->count == block_->capacity) make_room();
  Block& block = *block_;
  PLAN_ASSERT(block.newest < serial);
  block.newest = serial;
  const std::uint32_t position = block.count++;
  ++block.live;
  new (block.tokens() + position) Token{std::move(value), std::move(from), arrived, serial};
  for (TokenIndex& index : block.indexes) index.add(position);
}

inline values::Value TokenList::take(const Token* token) {
  Block& block = *block_;
  Token& slot = *const_cast<Token*>(token);
  values::Value value = std::move(slot.value);
  const values::Value sender = std::move(slot.from);      // a gap owns nothing
  slot.arrived = Instant::min();
  if (--block.live == 0) {
    begin_again();
  } else {
    while (block.tokens()[block.head].is_gap()) ++block.head;
  }
  return value;
}

inline void TokenList::begin_again() {
  for (TokenIndex& index : block_->indexes) index.clear(block_->count);
  block_->head = block_->count = block_->live = 0;
}

inline TokenIndex* TokenList::index(const PathPtr& path) const {
  if (size() < 2) return nullptr;
  for (TokenIndex& known : block_->indexes) {
    if (known.is_by(path)) return &known;
  }
  return size() < kWorthAnIndex ? nullptr : &make_index(path);
}

}  // namespace plan::engine
