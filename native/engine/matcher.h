// The search for a match of one action. Internal to the engine; search() in state.h is the door.
//
// The result is always that of trying every combination: arcs in order, candidates oldest first. Two things keep a search
// short: equalities in guards are looked up in an index of the place (joins.h), and an incremental action's search leaves
// out what an earlier one tried in vain (match_incremental.cc).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/state.h"

namespace plan::engine {

// A value that an arc may take: a token's, or that of something which is only looked at.
struct Offer {
  const values::Value* value;
  const values::Value* from;
  Instant since;
  const Token* token;            // null: it is no token
};

// Where an arc's values come from.
struct Source {
  bool enabled = false;          // false: an undef reference, or a value that is not known yet
  Process* owner = nullptr;
  std::uint32_t place = kNone;   // a place of `owner`, else `value`
  bool latched = false;
  values::Value value;
  Instant since;
  std::uint64_t version = 0;
  std::string_view mark;
};

class Matcher {
 public:
  // `search` is told all but whether there is a match.
  Matcher(Engine::State& state, Process& process, std::uint32_t action, Search& search);
  ~Matcher();
  Matcher(const Matcher&) = delete;
  Matcher& operator=(const Matcher&) = delete;

  // Is there a match? Then it is in the engine's `match`.
  bool run();
  // Is there a match of the arcs before one on `events` that goes on with this event?
  bool takes(const values::Value& event);

 private:
  // ---- match.cc: arcs in order, with backtracking
  bool match(std::uint32_t i);
  void note_held_up(std::uint32_t i, const Source& source);
  const AwaitingCode& missing(std::uint32_t i, const Source& source);
  template <typename Visit>
  bool each_offer(std::uint32_t i, const Source& source, const Visit& visit);
  template <typename Visit>
  bool each_token(std::uint32_t i, const Process& owner, std::uint32_t place, const Visit& visit);
  std::optional<TokenIndex::Cursor> look_up(std::uint32_t i, const TokenList& tokens);
  Key key_of(const JoinSide& side);
  [[nodiscard]] bool taken(std::uint32_t before, const Process& owner, std::uint32_t place, const Token& token) const;
  bool match_inhibit(std::uint32_t i, const Source& source, bool& found);
  bool match_one(std::uint32_t i, const Source& source, bool& found);
  bool match_token(std::uint32_t i);
  bool match_many(std::uint32_t i, const Source& source, bool& found);
  bool match_chosen(std::uint32_t i, const Source& source, const std::vector<Offer>& admitted, const std::vector<std::size_t>& chosen);
  std::size_t count(const NodePtr& node);
  bool admits(const ArcCode& arc, const Offer& offer);
  bool admits(const ArcCode& arc, const NodePtr& where, const NodePtr& after, const Offer& offer);
  void note_error(const values::EvaluationError& error);
  bool old_enough(const NodePtr& after, const Offer& offer);
  bool bind(const PatternCode& pattern, const values::Value& value) {
    if (pattern.kind != syntax::PatternKind::variable) return bind_parts(pattern, value);
    frame_.slots[pattern.slot] = value;
    return true;
  }
  bool bind_parts(const PatternCode& pattern, const values::Value& value);
  void select(std::uint32_t i, const Source& source);
  [[nodiscard]] bool fresh() const;
  [[nodiscard]] bool room() {
    return (code_.unconditional_targets.empty() || room_here()) && (code_.unconditional_references.empty() || room_elsewhere());
  }
  [[nodiscard]] bool room_elsewhere();
  bool room_at(const TargetReference& target);
  [[nodiscard]] bool room_here() const;

  // ---- match_sources.cc: where an arc's values come from
  void find_source(const ArcCode& arc, std::uint32_t i, Source& source);
  void clock_source(Source& source, const ArcCode& arc);
  void condition_source(Source& source, std::uint32_t i);
  void reference_source(Source& source, const ArcCode& arc, std::uint32_t i);
  void note_received();
  [[nodiscard]] std::string name_of(const ArcCode& arc, const Source& source);

  // ---- match_incremental.cc: what came since the last search
  bool find_incrementally();
  bool conclude(bool found);
  [[nodiscard]] const Token& first_token(std::uint32_t arc) const;
  struct Arrivals {
    std::size_t count = 0;               // or any number that is too many
    std::uint32_t arc = kNone;           // of the last one that was counted
    const Token* newest = nullptr;       // that one
  };
  [[nodiscard]] Arrivals find_arrivals() const;
  bool try_seed(std::uint32_t arc, const Token& token);
  void try_seeds(const TokenArc& arc, std::vector<std::uint64_t>& best, bool& stands);
  [[nodiscard]] const std::vector<std::uint64_t>& tuple() const;
  [[nodiscard]] std::uint64_t pinned(std::uint32_t arc) const;

  Engine::State& state_;
  Process& process_;
  const ActionCode& code_;
  ActionState& memory_;
  Search& search_;
  Match& match_;
  GuardView view_;
  Evaluation evaluation_;
  Frame frame_;
  std::vector<std::string>& reference_marks_ = state_.reference_marks;

  std::uint64_t floor_ = 0;                    // the oldest token that the first arc of an incremental search may take
  const Token* seed_ = nullptr;                // the only token that `seed_arc_` may take
  std::uint32_t seed_arc_ = kNone;
  const std::vector<std::uint64_t>* pinned_tuple_ = nullptr;     // the only tokens that any arc may take

  std::vector<bool> found_any_;                // by arc; where something is awaited
  std::optional<std::uint32_t> probe_;
  values::Value probe_event_;
};

}  // namespace plan::engine
