// A cluster with its members as one state of some numbers, and all that may happen next. What is explored are the real plans
// in the real engine; README.md says what the world around them holds, and what it leaves out.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "explore/search.h"
#include "explore/seen.h"
#include "simulator/bounds.h"
#include "simulator/emergency_plan.h"
#include "simulator/letters.h"
#include "simulator/names.h"
#include "simulator/orders.h"
#include "simulator/part.h"
#include "simulator/plans.h"
#include "simulator/providers.h"
#include "simulator/servers.h"

namespace plan::simulator {

struct Move {
  enum class Kind : std::uint8_t {
    begin_run, hear, apply, wait, end_run, power_on, go_on, tell, write, catch_up, outage, cut, cut_after, cut_within, exclude, lose_store, lose_disk, start_over, forget,
    ddl, split, restore, end_server, slow_transfer, vote, stop_waiting, fence, finish_job, maintenance, end_maintenance, stop, start, restart, cancel_restart, rebuild,
    restore_all, cancel_restore,                       // the variant: a bit for each member that is off, and above these the id
    prepare, emergency_start, emergency_join           // the variant: whose lines the operator gives, a bit for each
  };
  Kind kind;
  std::uint8_t member = 0, variant = 0;
};
// An agent run that ends though something is on its way.
[[nodiscard]] inline bool is_break(const Move& move) { return move.kind == Move::Kind::end_run && move.variant != 0; }
// An operator begins or ends planned work, or runs a command on a member.
[[nodiscard]] inline bool is_command(const Move& move) { return move.kind >= Move::Kind::maintenance; }

struct WorldState {
  struct Member {
    static constexpr std::uint32_t kNone = UINT32_MAX;
    std::uint32_t process = kNone;                   // a state of its part
    Row heard = 0, told = 0;                         // letters on their way to it, and to the cluster
    Row line = 0;                                    // its last line for an emergency start, which an operator keeps
    Name run;                                        // empty between runs
    std::uint8_t runs = 0;                           // that it has begun, where there is a bound
    bool posted = false;                             // install_complete, in this run
    bool known = false;                              // the cluster has heard it since it last began
    bool was_known = false;
    bool forgotten = false;                          // the orchestrator's store knows nothing of it any more
    bool excluded = false;
    bool lost = false;                               // what was on its disk does not come back

    void lose_process() {
      process = kNone;
      told = heard = 0;
      known = forgotten = false;
    }
    void write(Key& key) const;
  };
  explicit WorldState(std::size_t count) : servers(count), orders{.members = static_cast<std::uint8_t>(count)} {}
  void bound(const Bounds& bounds) {
    left = bounds;
    for (Member& one : members) one.runs = 0;
  }

  Servers servers;
  std::uint32_t cluster = 0;
  std::uint8_t epoch = 1;
  std::array<Member, kMostMembers> members;
  Orders orders;
  Bounds left;                                       // trouble that may still come
};

class SmallWorld {
 public:
  SmallWorld(const Plans& plans, const Bounds& bounds);

  [[nodiscard]] const WorldState& start() const { return start_; }
  void begin_with(const WorldState& state) { start_ = state; }
  // The cluster was formed by somebody else: its plan and those of its members know nothing yet, but that it exists.
  void adopt(WorldState& state);
  [[nodiscard]] const Bounds& bounds() const { return bounds_; }
  [[nodiscard]] std::vector<Move> moves(const WorldState& state) const;
  // Messages, looks at a server and the end of a run with nothing left to wait for are faster than all else but trouble: than a
  // second, the next agent run, a machine that is switched on, a server that starts.
  [[nodiscard]] bool is_prompt(const WorldState& state, const Move& move) const;
  [[nodiscard]] static bool is_trouble(const Move& move);
  [[nodiscard]] bool anything_prompt(const WorldState& state) const;
  // May trouble come before what is prompt is done?
  [[nodiscard]] bool may_be_surprised(const WorldState& state) const { return state.left.surprises > 0 || !anything_prompt(state); }
  // Does what the member applies next, if anything, neither ask nor change the servers of others?
  [[nodiscard]] bool applies_alone(const WorldState& state, std::size_t i) const;
  // Each thing that is wrong on the way is added to `faults`.
  [[nodiscard]] WorldState after(const WorldState& state, const Move& move, std::vector<explore::Fault>& faults);
  [[nodiscard]] static std::string key(const WorldState& state);

  // An operator's word of a member. False when it is refused.
  bool order(WorldState& state, const char* input, std::size_t i, std::vector<explore::Fault>& faults);
  // A move for which `is_command` holds. False when it is refused.
  bool command(WorldState& state, const Move& move, std::vector<explore::Fault>& faults);
  // An operator excludes a server by the name that Galera gave it. That gives up no data.
  bool exclude_stranger(WorldState& state, Name node, std::vector<explore::Fault>& faults);
  // An operator says in the manifest that the cluster exists already.
  void declare_adopted(WorldState& state, std::vector<explore::Fault>& faults);
  // What the cluster waits for, a line each; the same, and what members wait for that are on.
  [[nodiscard]] const std::string& waits_for(const WorldState& state) const { return cluster_.waiting(state.cluster); }
  [[nodiscard]] bool has_given_turn(const WorldState& state) const { return cluster_.of(state.cluster).has_given_turn; }
  [[nodiscard]] std::string messages(const WorldState& state) const;
  [[nodiscard]] std::string messages_of(std::size_t i, std::uint32_t process) const;

  [[nodiscard]] std::string describe(const WorldState& before, const Move& move) const;
  [[nodiscard]] std::string describe(const WorldState& state) const;
  // In what the states of the processes differ.
  [[nodiscard]] std::string differences() const;

 private:
  using Member = WorldState::Member;
  // What a process can be told, and of what that depends.
  enum class Input : std::uint8_t { begin_run, hear, synced, wait, end_run, exclude, exclude_stranger, start_with, adopt, command, stop_waiting };
  static std::uint64_t input(Input kind, std::uint32_t detail = 0) { return static_cast<std::uint64_t>(kind) << 32U | detail; }

  void add_moves_of(const WorldState& state, std::uint8_t i, std::vector<Move>& all) const;
  void add_trouble(const WorldState& state, std::vector<Move>& all) const;
  void add_commands(const WorldState& state, std::vector<Move>& all) const;
  void add_emergency_commands(const WorldState& state, std::vector<Move>& all) const;
  // These are false when the command is refused.
  bool prepare(WorldState& state, std::size_t i);
  bool emergency_start(WorldState& state, std::size_t i, Members lines);
  bool emergency_join(WorldState& state, std::size_t i, Members donor, std::vector<explore::Fault>& faults);
  // Asks the plan as the command does, and holds the server if it says so.
  values::Value ask(WorldState& state, std::size_t i, const char* task, const std::vector<values::Value>& lines);
  static void note_emergency_start(WorldState& state, const std::vector<engine::Message>& messages);
  void store_before(WorldState& state, std::size_t i, const values::Value& verdict);
  // Takes the order from an outlook for this member, and the confirmation from its report.
  void note_orders(WorldState& state, std::size_t i, Letter letter);
  [[nodiscard]] std::uint8_t order_number(const values::Value* id);
  void check_orders(const WorldState& before, const Move& move, const WorldState& after, std::vector<explore::Fault>& faults) const;
  [[nodiscard]] bool requests(const WorldState& state, std::size_t i, std::string_view type) const;      // in its next batch
  [[nodiscard]] bool waits(const WorldState& state, std::size_t i) const;
  [[nodiscard]] bool only_counted(const WorldState& before, const WorldState& after) const;
  void declare_cluster(WorldState& state, std::uint8_t memory_lost_at, std::vector<explore::Fault>& faults);
  void pass_second(WorldState& state, std::vector<explore::Fault>& faults);
  void pass_time(WorldState& state, std::vector<explore::Fault>& faults);
  void begin_run(WorldState& state, std::size_t i, std::vector<explore::Fault>& faults);
  void do_catalog(WorldState& state, std::size_t i, std::vector<explore::Fault>& faults);
  void start_over(WorldState& state, std::size_t i, std::vector<explore::Fault>& faults);
  void apply(WorldState& state, std::size_t i, bool told, bool dies, std::vector<explore::Fault>& faults);
  void tell_cluster(WorldState& state, std::size_t i, std::vector<explore::Fault>& faults);
  // What the process of a member, or of the cluster, did.
  void take(WorldState& state, std::size_t i, const Part::Reaction& reaction, std::vector<explore::Fault>& faults);
  void take(WorldState& state, const Part::Reaction& reaction, std::vector<explore::Fault>& faults);
  [[nodiscard]] Names names(const WorldState& state) const;
  void rename(WorldState& state, Thing thing, std::size_t i);
  [[nodiscard]] Name free(const WorldState& state, Thing thing, std::size_t i) const { return names(state).free(thing, i); }
  [[nodiscard]] engine::Setup setup_of_cluster(std::uint8_t memory_lost_at, bool adopted) const;
  static void add(std::vector<explore::Fault>& faults, const std::vector<explore::Fault>& more) { faults.insert(faults.end(), more.begin(), more.end()); }

  Bounds bounds_;
  bool adopted_ = false;
  Letters letters_;
  Part cluster_;
  std::vector<std::unique_ptr<Part>> members_;
  std::vector<engine::Setup> setups_;                // of members
  Providers providers_;
  EmergencyPlan emergency_;
  explore::Seen order_ids_;
  WorldState start_;
};

}  // namespace plan::simulator
