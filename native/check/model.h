// What the plans of a bundle declare: plans with their ancestors, members flattened over the chain of inheritance, type
// aliases. Made once from the trees, then only read.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "diagnostics/diagnostic.h"
#include "syntax/parser.h"
#include "types/type.h"

namespace plan::check {

// Which plans may use a member: the one that declares it, its heirs in the same module, or all heirs.
enum class Reach : std::uint8_t { plan, module, everywhere };

// A plan with this at the end of its name holds the conditions of a test, and sees every member that it inherits.
inline constexpr std::string_view kTestSuffix = "__conditions";

// What one plan declares, its ancestors' members first; an override keeps the ancestor's place.
struct Shape {
  const syntax::PlanDecl* decl = nullptr;
  types::PlanLineagePtr lineage;
  Shape* parent = nullptr;
  bool resolving = false;                      // to find cycles of inheritance
  std::string_view module;                     // the first segment of its name
  bool guarded = false;                        // its members are private unless a list (`shares`, `offers`) names them
  bool has_guarded_ancestor = false;
  bool foreign = false;                        // a guarded ancestor is in another module

  struct MemberOf {
    const syntax::Member* member;
    const Shape* owner;
    const syntax::Name* queue = nullptr;       // which of a queue declaration's names; null for all but queues
    std::string_view name = {};
    std::string_view key = {};                 // unique among those of its kind, the same in all heirs, and its stored name
    const Shape* origin = nullptr;             // the plan that declares it first
    Reach reach = Reach::everywhere;
    bool is_final = false;                     // plans of other modules cannot override it
    std::size_t after = SIZE_MAX;              // an action: the index of the final one with its name, which comes first

    [[nodiscard]] bool is_interface() const;   // a parameter, an input or an output: other processes know it by name
    [[nodiscard]] bool is_for_old_heirs() const;      // a former function, or a variable that is derived from others
  };
  std::vector<MemberOf> members;               // also those that this plan cannot see
  std::map<std::pair<syntax::MemberKind, std::string_view>, std::string_view> keys;      // of its own, where not the name
  std::map<std::string, types::TypePtr, std::less<>> aliases;      // own, inherited, and type parameters
  // Of ancestors with type parameters: as this plan's arguments make them.
  std::map<const Shape*, const Shape*> instances;

  [[nodiscard]] bool is_a(const Shape& ancestor) const;
  [[nodiscard]] bool sees(const MemberOf& member) const;
  [[nodiscard]] std::string_view key_of(syntax::MemberKind kind, std::string_view name) const;      // of its own member
  // Where the names of types in what `owner` declares mean something, seen from this plan.
  [[nodiscard]] const Shape& scope_of(const Shape& owner) const;
};

// A variable, queue or state that a plan knows by its name, inherited and built-in ones included.
struct VariableSymbol {
  std::string_view name;
  const Shape* owner = nullptr;                // null: built in
  const syntax::VariableDecl* decl = nullptr;  // null: built in
  const syntax::Expr* type = nullptr;          // as declared, here or in an ancestor; null: undeclared
  const Shape* type_owner = nullptr;           // in which the names of `type` mean something
  bool parameter = false;                      // public, here or in an ancestor
  std::string_view key = {};
  bool yields = false;                         // it may be newer than the plan that sees it, whose locals may have its name
  bool is_final = false;

  [[nodiscard]] bool is_derived() const;       // computed from other variables
};
struct QueueSymbol {
  std::string_view name;
  const Shape* owner = nullptr;                // null: built in
  const syntax::QueueDecl* decl = nullptr;
  types::TypePtr type;                         // built-in queues only
  std::string_view key = {};
};
// Is it `operator => true`?
[[nodiscard]] bool takes_operator(const syntax::QueueDecl& decl);
struct Symbols {
  std::map<std::string_view, VariableSymbol> variables;
  std::map<std::string_view, QueueSymbol> queues;
  std::map<std::string_view, Shape::MemberOf> functions, actions;
  const syntax::StateDecl* own_states = nullptr;
  const syntax::StateDecl* input_states = nullptr;
  std::set<std::string_view> own_state_names, input_state_names;

  [[nodiscard]] const VariableSymbol* variable(std::string_view name) const;
  [[nodiscard]] const QueueSymbol* queue(std::string_view name) const;
  [[nodiscard]] const Shape::MemberOf* function(std::string_view name) const;
};

class Model {
 public:
  // Reports what is wrong with the declarations as a whole: unknown parents, cycles, duplicates, bad aliases. `files` and
  // `aliases` must outlive the model and all its types; the first file is the prelude.
  Model(const std::deque<syntax::ParsedFile>& files, types::Aliases& aliases, diagnostics::Diagnostics& diagnostics);

  [[nodiscard]] const std::vector<std::unique_ptr<Shape>>& shapes() const { return shapes_; }
  [[nodiscard]] const Shape* shape(std::string_view plan) const;            // by name in any case; null
  // What the plan's own code can name.
  [[nodiscard]] const Symbols& symbols(const Shape& shape) const;
  // Private members, too: what references, manifests and tests mean by a name.
  [[nodiscard]] const Symbols& outside(const Shape& shape) const;
  [[nodiscard]] const Symbols& by_key(const Shape& shape) const { return by_key_.at(&shape); }
  // The members that a plan in another module inherits and can name.
  [[nodiscard]] static std::vector<Shape::MemberOf> offered(const Shape& shape);
  // Help for an unknown name that is private to an ancestor, or was removed there; else empty.
  [[nodiscard]] static std::string why_unknown(const Shape& shape, syntax::MemberKind kind, std::string_view name);
  [[nodiscard]] const std::deque<syntax::ParsedFile>& files() const { return files_; }

  [[nodiscard]] types::TypePtr named_type(std::string_view name, const Shape* in) const;   // alias, built-in, plan; null
  [[nodiscard]] std::vector<std::string_view> type_names(const Shape* in) const;
  [[nodiscard]] std::vector<std::string_view> plan_names() const;
  // A declared type as far as it is constant; null when it depends on variables, or is no type.
  [[nodiscard]] types::TypePtr constant_type(const syntax::Expr& expr, const Shape* in) const;
  // Is it something that a reference to a process of the plan shows: a parameter, a queue, `state`, `title`?
  [[nodiscard]] bool has_member(const Shape& shape, std::string_view member) const;
  // Was the name part of a text that could not be read, within the span?
  [[nodiscard]] bool is_unread(std::string_view name, Span within) const;
  [[nodiscard]] bool has_unread(Span within) const;

 private:
  void index_unread();
  void declare_plans();
  void find_parents();
  void declare_aliases();
  void resolve(Shape& shape);
  [[nodiscard]] bool inherits_too_much(const Shape& shape);
  void count_type_arguments(const Shape& shape);
  const Shape& instantiate_parent(const Shape& heir, const Shape& scope, std::map<const Shape*, const Shape*>& instances);
  void resolve_plan_aliases(Shape& shape);
  void add_members(Shape& shape);

  // visibility.cc
  using MemberIndex = std::map<std::pair<syntax::MemberKind, std::string_view>, std::vector<std::size_t>>;      // by name
  static void place_in_module(Shape& shape);
  void add_member(Shape& shape, MemberIndex& index, Shape::MemberOf added);
  [[nodiscard]] Shape::MemberOf* overridden_by(Shape& shape, const std::vector<std::size_t>& namesakes, const Shape::MemberOf& added);
  [[nodiscard]] std::string_view new_key(const Shape& shape, const std::vector<std::size_t>& namesakes, const Shape::MemberOf& added);
  void apply_lists(Shape& shape, const MemberIndex& index);
  void separate_type_scopes(Shape& shape);

  void set_alias_targets();
  void name_arguments();
  void collect_symbols(const Shape& shape);
  void add_symbol(Symbols& symbols, Shape::MemberOf member) const;
  void report(diagnostics::Code code, Span span, std::string message, std::string help = {});

  const std::deque<syntax::ParsedFile>& files_;
  types::Aliases& alias_owner_;
  diagnostics::Diagnostics* diagnostics_;
  std::vector<std::unique_ptr<Shape>> shapes_, instances_;
  std::map<std::string, Shape*, std::less<>> by_name_;
  std::map<const Shape*, Symbols> by_key_;
  std::map<const Shape*, Symbols> visible_, outside_;      // only of plans that have a guarded ancestor
  std::deque<std::string> keys_;
  std::vector<std::pair<std::string, types::TypePtr>> named_;
  std::unordered_map<std::string_view, std::size_t> named_index_;      // by name, into named_
  // Where unread names stand, by source; each list of places is sorted.
  struct Unread {
    std::unordered_map<std::string_view, std::vector<std::uint32_t>> by_name;
    std::vector<std::uint32_t> all;
  };
  std::unordered_map<SourceId, Unread> unread_;
  struct PendingAlias {
    std::shared_ptr<types::Type> alias;
    const syntax::Expr* expr;
    const Shape* in;
    bool argument = false;                     // for a type parameter of an ancestor
    types::TypePtr extended = nullptr;         // the inherited type that it adds members to
  };
  void set_target(const PendingAlias& pending, types::TypePtr target, bool last_pass);
  std::vector<PendingAlias> pending_;
  std::size_t inherited_ = 0;                  // members, of all plans
};

inline constexpr std::size_t kMaxPlans = 1'000;          // of a bundle
inline constexpr std::size_t kMaxAncestors = 64;         // of a plan
inline constexpr std::size_t kMaxMembers = 10'000;       // of a plan, inherited ones included; of states in a region
inline constexpr std::size_t kMaxInherited = 200'000;    // of all plans together

// The text of the plans that are built in: a file of its own, before all others.
inline constexpr std::string_view kPreludePath = "orchestrator.plan";
[[nodiscard]] std::string_view prelude();

// The name under which a member is known among those of its kind. A region of states has one name.
[[nodiscard]] syntax::Name name_of(const Shape::MemberOf& member);

// "did you mean 'x'?", or nothing when no candidate is near.
[[nodiscard]] std::string did_you_mean(std::string_view name, const std::vector<std::string_view>& candidates,
                                       std::string_view sigil = "");
[[nodiscard]] std::string lower_case(std::string_view text);

}  // namespace plan::check
