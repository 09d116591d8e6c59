// The search for a pair (joins.h) when at most one token has arrived since a search that left nothing out. The new token's
// partner is the oldest token of the other queue with an equal key, so no guard is evaluated and nothing is tried twice.
// Every other case is left to search(), which would find the same.
#include "engine/state.h"

namespace plan::engine {

using values::Kind;
using values::Value;

namespace {

// Adds the tokens that are newer than `seen` to `count`, up to two. Returns the first of them.
inline const Token* count_arrivals(const TokenList& tokens, std::uint64_t seen, int& count) {
  if (tokens.newest() <= seen) return nullptr;
  auto at = tokens.newer_than(seen);
  if (at == tokens.end()) return nullptr;
  const Token* first = &*at;
  count += ++at == tokens.end() ? 1 : 2;
  return first;
}

// The guard may raise for a token without the key, and only search() counts steps: such cases are unknown here.
Pairing find_partner(const Value* wanted, const TokenList& tokens, const PathPtr& path, const Token*& partner) {
  const Key key = equality_key(wanted);
  if (key == kNoKey) return Pairing::unknown;
  const auto check = [&](const Token& token) {
    partner = &token;
    const Value* own = follow(token.value, *path);
    if (!own) return Pairing::unknown;
    const bool integers = own->is(Kind::integer) && wanted->is(Kind::integer);
    return (integers ? own->as_integer() == wanted->as_integer() : values::equal(*own, *wanted)) ? Pairing::found : Pairing::none;
  };
  if (TokenIndex* index = tokens.index(path)) {
    const Token* oldest = index->find(key).next();
    if (!oldest) return Pairing::none;
    return check(*oldest) == Pairing::found ? Pairing::found : Pairing::unknown;
  }
  for (const Token& token : tokens) {
    if (const Pairing result = check(token); result != Pairing::none) return result;
  }
  return Pairing::none;
}

inline void bind(Process& process, const ArcCode& arc, const Token& token, Selection& selection, std::vector<Value>& slots) {
  selection.consume(process, arc.place, token);
  slots[arc.pattern.slot] = token.value;
  if (arc.from_slot != kNone) slots[arc.from_slot] = token.from;
}

}  // namespace

Pairing search_pair(Engine::State& state, Process& process, const ActionCode& code, SearchMemory& searched) {
  if (searched.floor != UINT64_MAX || state.tracing) return Pairing::unknown;
  for (const std::uint32_t place : code.unconditional_targets) {
    if (state.full(process, place)) return Pairing::unknown;
  }
  const ArcCode &first = code.arcs[0], &second = code.arcs[1];
  const TokenList &firsts = process.places[first.place], &seconds = process.places[second.place];
  int arrivals = 0;
  const Token* a = count_arrivals(firsts, searched.seen, arrivals);
  const Token* b = count_arrivals(seconds, searched.seen, arrivals);
  if (arrivals > 1) return Pairing::unknown;

  Pairing result = Pairing::none;
  if (arrivals == 1) {
    const Join& join = second.joins.front();
    const Value* wanted = follow((a ? a : b)->value, *(a ? join.other : join.own).path);
    result = find_partner(wanted, a ? seconds : firsts, (a ? join.own : join.other).path, a ? b : a);
  }
  if (result == Pairing::none) searched.seen = state.serial;
  if (result != Pairing::found) return result;

  Match& match = state.match;
  match.slots.resize(code.slots);
  for (std::uint32_t slot = 0; slot < code.slots; ++slot) {
    if (slot != first.pattern.slot && slot != second.pattern.slot) match.slots[slot] = Value();
  }
  match.selections.resize(2);
  bind(process, first, *a, match.selections[0], match.slots);
  bind(process, second, *b, match.selections[1], match.slots);
  return result;
}

}  // namespace plan::engine
