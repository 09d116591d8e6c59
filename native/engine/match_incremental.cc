// The search of an incremental action. It leaves out what an earlier search tried in vain (SearchMemory): it tries the tokens
// that arrived since, each in the place of every arc, and goes on where the last match stood.
#include <algorithm>

#include "engine/matcher.h"

namespace plan::engine {

namespace {

// With more tokens than this since the last search, one search from the start is cheaper than one for each.
constexpr std::size_t kMaxSeeds = 32;

}  // namespace

bool Matcher::find_incrementally() {
  SearchMemory& searched = memory_.searched;
  if (code_.token_arcs.empty()) return match(0);
  const Arrivals arrivals = searched.seen == 0 ? Arrivals{kMaxSeeds + 1} : find_arrivals();
  if (arrivals.count > kMaxSeeds) return conclude(match(0));
  const bool exhausted = searched.floor == UINT64_MAX;
  if (exhausted && arrivals.count == 1) return try_seed(arrivals.arc, *arrivals.newest) || conclude(false);

  std::vector<std::uint64_t>& best = state_.best_tuple;     // the match that is oldest, arc by arc
  best.clear();
  bool stands = false;                 // whether it is the one that was tried last
  if (arrivals.count > 0) {
    for (const TokenArc& arc : code_.token_arcs) try_seeds(arc, best, stands);
  }
  if (stands && exhausted) return true;
  if (!exhausted && (best.empty() || searched.floor <= best.front())) {
    floor_ = searched.floor;
    if (match(0)) {
      const std::vector<std::uint64_t>& found = tuple();
      searched.floor = found.front();
      if (best.empty() || found < best) return true;
    } else {
      searched.floor = UINT64_MAX;
    }
    floor_ = 0;
  }
  if (best.empty()) return conclude(false);
  pinned_tuple_ = &best;
  const bool again = match(0);
  PLAN_ASSERT(again);
  return true;
}

// After a search that left nothing out.
bool Matcher::conclude(bool found) {
  memory_.searched = {state_.serial, found ? first_token(code_.token_arcs.front().arc).serial : UINT64_MAX};
  return found;
}

const Token& Matcher::first_token(std::uint32_t arc) const { return *match_.selections[arc].tokens.front(); }

// The tokens that came since the last search, counted once for each arc that may take them.
Matcher::Arrivals Matcher::find_arrivals() const {
  Arrivals arrivals;
  for (const auto& [arc, place] : code_.token_arcs) {
    const TokenList& tokens = process_.places[place];
    if (tokens.newest() <= memory_.searched.seen) continue;
    for (auto at = tokens.newer_than(memory_.searched.seen); at != tokens.end(); ++at) {
      arrivals = {arrivals.count + 1, arc, &*at};
      if (arrivals.count > kMaxSeeds) return arrivals;
    }
  }
  return arrivals;
}

// Is there a match in which the arc takes this token?
bool Matcher::try_seed(std::uint32_t arc, const Token& token) {
  seed_ = &token;
  seed_arc_ = arc;
  const bool found = match(0);
  seed_ = nullptr;
  seed_arc_ = kNone;
  return found;
}

// Tries each token that came since the last search as the one that the arc takes.
void Matcher::try_seeds(const TokenArc& arc, std::vector<std::uint64_t>& best, bool& stands) {
  const TokenList& tokens = process_.places[arc.place];
  if (tokens.newest() <= memory_.searched.seen) return;
  for (auto at = tokens.newer_than(memory_.searched.seen); at != tokens.end(); ++at) {
    stands = false;
    if (!try_seed(arc.arc, *at)) continue;
    const std::vector<std::uint64_t>& found = tuple();
    if (!best.empty() && best < found) continue;
    best = found;
    stands = true;
  }
}

// The serials of the tokens of a match, arc by arc.
const std::vector<std::uint64_t>& Matcher::tuple() const {
  std::vector<std::uint64_t>& serials = state_.last_tuple;
  serials.clear();
  for (const TokenArc& arc : code_.token_arcs) serials.push_back(first_token(arc.arc).serial);
  return serials;
}

std::uint64_t Matcher::pinned(std::uint32_t arc) const {
  const auto at = std::find_if(code_.token_arcs.begin(), code_.token_arcs.end(), [&](const TokenArc& one) { return one.arc == arc; });
  return (*pinned_tuple_)[static_cast<std::size_t>(at - code_.token_arcs.begin())];
}

}  // namespace plan::engine
