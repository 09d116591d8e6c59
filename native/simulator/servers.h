// The database servers of a small world, without time and chance: a few bytes, to be copied for each state. The rules are
// those of FakeGalera, as far as its README says. What takes a while there is a move of its own here (`go_on`), and what
// happens by chance there is a choice of whoever calls.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "simulator/key.h"
#include "simulator/member_state.h"
#include "simulator/names.h"
#include "values/value.h"

namespace plan::simulator {

using Members = std::uint8_t;                        // a bit for each

// A member's last job for `puppet galera restore`.
struct RestoreJob {
  enum class State : std::uint8_t { none, running, interrupted, done, failed, cancelled, swapped };
  std::uint8_t id = 0;
  State state = State::none;
  bool cannot_swap = false;

  [[nodiscard]] bool is_open() const { return state == State::running || state == State::interrupted || state == State::done; }
};

struct Server {
  enum class Phase : std::uint8_t { stopped, starting, receiving, running, disconnected };      // receiving: a full state transfer
  // on its disk
  bool installed = false, released = false;          // released: the unit may start it
  bool gives_up_all = false;                         // for a transfer of all data
  bool other_rows = false;                           // that the cluster was started without
  bool in_ddl = false;                               // it may have finished a statement that its position does not show
  bool forced = false;                               // its last component was made with pc.bootstrap
  bool restored = false;                             // by mariadb-backup, which leaves traces
  bool wanted = false;                               // an operator has restored this data for the whole cluster
  bool interrupted = false;                          // a full state transfer has begun to replace the data
  bool emptied = false;                              // its data directory has no databases of users
  bool given_up = false;                             // an operator goes on without all that is on this disk
  bool drained = false;                              // proxies send it no clients
  bool fenced = false;                               // it can join, but fails each bootstrap
  bool has_early_copy = false;                       // of its view: later components may have followed
  bool disputed = false;                             // it has reported rows of its own, which only an operator may give up
  Members recorded = 0;                              // if any: its watcher saw these write the row at which the others' records begin
  enum class Applier : std::uint8_t { current, lags, known_to_lag };
  Applier applier = Applier::current;                // whether it has crashed before it had applied its last view
  std::int8_t left_at = -1;                          // the position at which it left the others, if its watcher has that
  enum class Verdict : std::uint8_t { none, outvoted, tied };
  Verdict verdict = Verdict::none;                   // why Galera has rejected the data
  bool last_copy = false;                            // it may have rows that are nowhere else
  bool no_room = false;                              // for a copy
  bool chosen = false, may_discard = false;          // an operator has ordered a rebuild; one without a copy
  std::uint8_t rebuilt = 0;                          // the id of its last rebuild, by its number in Providers
  RestoreJob job;
  std::uint8_t origin = 0;                           // the id of the restore that its data comes from; 0: none
  bool chosen_to_start = false;                      // an operator has named it in `bootstrap`, after a restore
  std::uint8_t starts = 0;                           // of its server, if they are counted
  std::uint8_t history = 0;                          // its state UUID, by number; 0: none
  std::int8_t seqno = -1;
  Members peers = 0;                                 // whom its configuration names
  Members last_view = 0;                             // gvwstate.dat: gone after a stop in order
  std::uint32_t config = 0, grant = 0;               // texts: its configuration, the grant that was used last
  std::uint16_t emergency = 0;                       // its Galera::Emergency, by its number in Providers; 0: none
  Name disk, synced_as, node, started_by;
  std::array<Name, kMostMembers> companions;         // names of the last view, its own first
  // until the power goes
  bool up = true;
  Phase phase = Phase::stopped;
  std::int8_t own_seqno = -1;                        // when it was started
  Name boot;

  // The unit is enabled, and nothing holds it.
  [[nodiscard]] bool starts_at_boot() const { return installed && released && config != 0 && !forced && verdict == Verdict::none; }
  [[nodiscard]] bool has_swapped_data() const { return origin != 0 && history == 0; }
  [[nodiscard]] bool joins() const { return phase == Phase::starting || phase == Phase::receiving; }
};

// The attributes of Galera_member that say how data is kept aside.
struct Gate {
  enum class Keep : std::uint8_t { always, if_possible, never };
  Keep keep = Keep::always;
  std::uint8_t rebuild = 0;
};

class Servers {
 public:
  // What a resource tells the plan.
  struct Result {
    values::Value data;
    bool changed = false;
    std::string failure = {};
  };
  struct Grant {
    std::uint32_t id = 0;                            // a text
    std::string name, boot_id;
    Name run;                                        // for which it was armed
    bool for_this_run = true, new_history = false;
    Members silent = 0;                              // who must not answer
  };

  explicit Servers(std::size_t members);
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] Members all() const { return static_cast<Members>((1U << size_) - 1); }
  // From now on each start has an invocation id of its own. That makes many more states, and only a rolling restart needs it.
  void count_starts() { counts_starts_ = true; }
  // Likewise for the evidence that a start without an absent member needs.
  // Members report their views, and the last component in which their watcher has seen them.
  enum class Watched : std::uint8_t { never, alone, together };
  void report_views(Watched watched) { watched_ = watched; }
  [[nodiscard]] const Server& of(std::size_t i) const { return all_.at(i); }
  [[nodiscard]] Server& of(std::size_t i) { return all_.at(i); }

  // ---- what a plan does on a member
  bool configure(std::size_t i, std::uint32_t text, Members peers);
  bool hold(std::size_t i);
  [[nodiscard]] values::Value observe(std::size_t i, Name run);
  // `node`: what Galera calls it after this start. `dies`: power goes when the grant is spent, and nothing is started.
  Result bootstrap(std::size_t i, const Grant& grant, Name node, bool dies = false);
  Result join(std::size_t i, bool restart, bool full_transfer, Name node, const Gate& gate = {});
  // These do nothing while there is an obstacle. `members`: how many the Primary component must have.
  Result drain(std::size_t i, std::size_t members);
  Result stop_and_hold(std::size_t i, std::size_t members);
  Result reboot(std::size_t i, std::size_t members);       // the machine is off afterwards
  Result take_clients(std::size_t i);
  Result start_job(std::size_t i, std::uint8_t id);
  Result cancel_job(std::size_t i, std::uint8_t id);
  Result swap_data(std::size_t i, std::uint8_t id);

  // ---- what happens
  void lose_power(Members whom);                     // at one instant
  void boot(std::size_t i, Name boot, Name node);
  void lose_disk(std::size_t i, Name disk);
  enum class End : std::uint8_t { stopped, killed, killed_and_restarted, disconnected };      // the last: it leaves the cluster, and runs on
  void end_server(std::size_t i, End how, Name node);      // the machine stays up
  // The next server that joins takes a full state transfer, and is done with it at its next `go_on`.
  enum class Transfer : std::uint8_t { instant, rsync, mariabackup };
  void slow_down(Transfer method) { transfer_ = method; }
  void begin_ddl(Members whom);                      // just before the power fails
  // The last member acknowledges a row and loses power. So do the others, before the `slow` ones have applied it.
  void lose_power_in_two_steps(Members slow, bool watched);
  void force_primary(std::size_t i);                 // as it is found afterwards: it was Primary alone, and took a row
  void dispute(std::size_t i);
  void restore(std::size_t i, bool with_traces);     // stops all servers first
  enum class JobEnd : std::uint8_t { done, failed, cannot_swap };
  void finish_job(std::size_t i, JobEnd end);
  void vote_out(std::size_t i, bool has_room);
  void report_tie(Members parked);                   // the cluster knows that these may have the loser's rows
  void allow_replacement(std::size_t i, bool discard);
  void make_empty(std::size_t i);                    // an operator moves the data away
  // These have it on their disks, the others of the component a while later.
  void write_row(Members first);
  [[nodiscard]] bool may_write() const { return !wrote_ && component() != 0; }
  void catch_up();
  [[nodiscard]] bool may_catch_up() const;
  // A server that starts finds the others, or gives up. True when it is in a component then.
  bool go_on(std::size_t i);
  // An operator goes on without what is on this disk, until its member reports again. That is too late when another one
  // may be starting the cluster already.
  void give_up(std::size_t i);
  void be_reported(std::size_t i, bool too_late);
  // The orchestrator's store is lost.
  void be_forgotten();
  // He starts with this member's data: rows beyond that are no more those that must be there.
  void accept_loss_for(std::size_t i);
  // Before an emergency start on this member. The operator has accepted that the `unchecked` members may run or be started, and
  // that the rows of those in `lost` are lost.
  void accept_risks(std::size_t i, Members unchecked, Members lost);
  [[nodiscard]] bool has_taken_risks() const { return took_risks_; }
  // There are two clusters because of such a risk. Nothing more is explored then.
  [[nodiscard]] bool is_split_by_consent() const { return split_; }
  // The cluster has a report of the last emergency start. In later agent runs, no risk excuses a grant.
  [[nodiscard]] Name last_emergency_start() const { return {Name::kEmergency, emergency_starts_}; }
  void report_emergency_start() { start_is_reported_ = true; }
  void begin_run(std::size_t i);
  [[nodiscard]] bool any_emergency() const;

  [[nodiscard]] MemberState state(std::size_t i) const;
  [[nodiscard]] bool synced(std::size_t i) const { return has(component(), i); }
  [[nodiscard]] Members component() const;           // who is Primary, and has data
  [[nodiscard]] bool other_rows(Members among) const;      // does one have rows that all others lack, and never will get?
  // Servers with the newest position list different last components, and nothing on their disks says which one came later.
  [[nodiscard]] bool last_component_is_ambiguous() const;
  [[nodiscard]] bool alone_has_newest(std::size_t i) const { return all_[i].seqno > newest(static_cast<Members>(~only(i))); }
  [[nodiscard]] Names names() const;
  void rename(const Renaming& renaming);
  [[nodiscard]] bool anybody_else_runs(std::size_t i, Members among) const;
  // What must never happen, and has; null: nothing.
  const char* take_wrong() { return std::exchange(wrong_, nullptr); }
  void write(Key& key) const;                        // all that makes a difference
  [[nodiscard]] std::string describe(std::size_t i) const;

  static bool has(Members members, std::size_t i) { return (members >> i & 1U) != 0; }
  static Members only(std::size_t i) { return static_cast<Members>(1U << i); }
  static std::string certname(std::size_t i) { return "db" + std::to_string(i + 1) + ".example.com"; }
  static std::string address(std::size_t i) { return "10.99.0." + std::to_string(11 + i); }

 private:
  void stop(std::size_t i);
  void begin(std::size_t i, Name node);
  void count_start(std::size_t i);
  void be_born(std::size_t i, bool new_history);
  void be_in_view(Members view);
  void enter(std::size_t i, Members view);
  [[nodiscard]] bool gate_refuses(std::size_t i, bool full_transfer, const Gate& gate) const;
  void pass_gate(std::size_t i, bool full_transfer, const Gate& gate);
  [[nodiscard]] bool any_swapped_data() const;
  void check_origin(std::size_t i);                  // of the data with which the cluster is about to start
  void heal();
  [[nodiscard]] bool all_await_peers() const;
  void restore_pair();
  [[nodiscard]] std::vector<RecordedComponent> recorded_components(std::size_t i) const;
  [[nodiscard]] std::vector<std::string> certnames(Members those) const;
  void take_data(std::size_t i);
  void begin_transfer(std::size_t i);
  void finish_join(std::size_t i);
  void crash(Members whom);
  [[nodiscard]] Members receivers() const;
  [[nodiscard]] Members donor() const;               // nobody while there is no transfer
  [[nodiscard]] bool reaches(std::size_t i) const { return (component() & all_[i].peers) != 0; }
  [[nodiscard]] std::int8_t newest(Members among) const;
  [[nodiscard]] Members given_up() const;
  [[nodiscard]] Result outcome(std::size_t i, std::string_view grant, bool started, bool changed, const std::string& reason);
  void wrong(const char* what) { wrong_ = wrong_ == nullptr ? what : wrong_; }

  std::array<Server, kMostMembers> all_;
  std::uint8_t size_;
  Members view_ = 0;                                 // of the last Primary component
  Members pair_ = 0;                                 // the component between the two steps of a power cut
  std::int8_t pair_from_ = -1;                       // its first seqno, once a server has applied it
  std::uint8_t births_ = 0;
  std::uint8_t served_ = 0;                          // the origin of the data that clients have seen last
  std::uint8_t given_up_ = 0;                        // histories whose data may be replaced, a bit for each
  std::int8_t acknowledged_ = 0;                     // the newest row
  bool wrote_ = false;                               // since the component changed
  bool counts_starts_ = false;
  std::optional<Watched> watched_;
  Transfer transfer_ = Transfer::instant;
  Members known_ = 0;                                // of whose data the orchestrator has heard
  Members left_out_ = 0;                             // an emergency start has left them out, and they have not joined since
  Members unchecked_ = 0;                            // those of them for which that still excuses a grant
  std::uint8_t emergency_starts_ = 0;
  bool start_is_reported_ = false, took_risks_ = false, split_ = false;
  const char* wrong_ = nullptr;
};

}  // namespace plan::simulator
