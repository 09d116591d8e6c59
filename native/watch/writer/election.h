// One member's part in choosing the writer: the member to which load balancers send all writes.
//
// The choice is one replicated row, and each change is a compare-and-swap on its version. The row changes only when the
// writer does, so an idle cluster stays idle. A writer loses its place in three ways:
//
//   it hands over     It waits for long work, sends new clients away, closes the sessions of proxies between two
//                     transactions, and vacates the row. If they do not end in time, it serves again and tries later.
//                     For the clients of other load balancers, it only waits until they have stopped writing.
//                     One that is less fit, or that load balancers no longer check, first only offers the row, and
//                     hands over when a better member names itself as the successor. A member that more proxies
//                     reach does that without an offer.
//   it has left       Galera's Primary component no longer has its server.
//   it is challenged  Another member finds that its health port does not confirm it, and marks the row. A working
//                     writer removes the mark in time, so a firewall between members does not move it. Nobody
//                     challenges while all proxies have a member, so a writer outlasts its watcher.
//
// A claim is a commit, so the new writer has applied all that was committed before it. Galera stays correct with two
// writers.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "watch/duties/duties.h"
#include "watch/writer/check_pace.h"
#include "watch/writer/proxies.h"

namespace plan::watch {

struct WriterIdentity {
  std::string node = {};    // wsrep_gcomm_uuid; empty while the row is vacant
  std::string member = {};  // wsrep_node_name
  std::string url = {};     // of its health port

  bool operator==(const WriterIdentity&) const = default;
};

enum class Offer : std::uint8_t {
  none,
  prompt,
  to_sound,  // prompt, but not to a member whose rows are in doubt
  patient,   // clients are served well enough to wait for a successor that has proven stable
};

struct WriterRow {
  std::int64_t version = 0;  // 0: there is no row
  WriterIdentity writer = {};
  std::string successor = {};  // the member that a switchover has named
  bool challenged = false;
  Offer offered = Offer::none;
  bool forced = false;  // the handover may cut sessions

  bool operator==(const WriterRow&) const = default;
};

enum class Role : std::uint8_t {
  other,
  claiming,  // it holds the row, and gives proxies time to close their sessions on other members
  writer,
  leaving,  // it still holds the row, and takes no new clients
  former,   // it has handed over, and its remaining clients may finish
};

enum class Closing : std::uint8_t {
  tentative,  // between two transactions; the handover may be abandoned
  final,      // between two transactions
  cut,
};

class Election {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Together as long as a load balancer waits before it closes the sessions on a failed member.
  static constexpr std::chrono::seconds kUntilChallenge{1};
  static constexpr std::chrono::seconds kAnswerTime{2};
  static constexpr std::chrono::seconds kUntilNextChallenge{30};  // after one that the writer has answered
  static constexpr std::chrono::seconds kHeadStart{2};            // of a named successor, or else of an ideal member
  static constexpr std::chrono::milliseconds kQuiet{750};         // more than the time between two health checks
  static constexpr std::chrono::seconds kGrace{60};               // for the clients of a former writer
  static constexpr std::chrono::seconds kProbation{60};           // of a member, before it accepts a patient offer
  static constexpr std::chrono::seconds kUntilFirstCheck{12};
  static constexpr std::chrono::seconds kMaxStepGap{5};  // after a longer one, the watcher may have missed checks
  static constexpr std::chrono::seconds kClaimTime{1};
  static constexpr std::chrono::minutes kSettlingTime{10};
  static constexpr std::chrono::seconds kMinClosingTime{3};
  static constexpr std::chrono::seconds kUntilNextAttempt{10};     // after a handover that has timed out
  static constexpr std::chrono::milliseconds kProxyHandicap{500};  // short, since a dead proxy gives it to all members

  struct Input {
    WriterRow row;
    bool writer_has_left = false;
    WriterIdentity self;
    Fitness fitness = Fitness::unfit;
    Checked checked = Checked::never;
    ProxyView proxies = {};
    bool only_proxies = false;  // no other kind of load balancer checks this member
    bool must_stop = false;     // the server stops within seconds
  };

  // These take time, so they are called only when their answer matters.
  struct Probes {
    // Nothing unless that member confirms that it is the writer. Else how many proxies reach it; 0 if it does not say.
    std::function<std::optional<std::size_t>(const std::string& url)> ask_writer;
    std::function<bool()> has_local_writes;  // open ones, or any since the last call
    std::function<bool()> is_calm;           // see WriterSessions
    std::function<bool(Closing)> close_sessions;
  };

  Election(std::chrono::seconds handover_timeout, Probes probes);

  // Returns what should replace the row of that version.
  [[nodiscard]] std::optional<WriterRow> step(const Input& input, Time now);
  // Instead of a step, if the row cannot be read. A writer that serves keeps its clients.
  void step_without_row(Fitness fitness);

  [[nodiscard]] Role role() const { return role_; }
  // Also while it only waits for long work.
  [[nodiscard]] bool hands_over() const { return hands_over_; }
  // Within kSettlingTime, it has become the writer in place of a member that Galera still had.
  [[nodiscard]] bool has_displaced(Time now) const {
    return role_ == Role::writer && displaced_at_ && now < *displaced_at_ + kSettlingTime;
  }
  // The writer answers challenges, but not on its health port.
  [[nodiscard]] bool writer_is_unreachable() const { return challenges_ > 1; }

 private:
  std::optional<WriterRow> decide(const Input& input, Time now);
  std::optional<WriterRow> follow(const Input& input, Time now);
  std::optional<WriterRow> serve(const Input& input, Time now);
  std::optional<WriterRow> leave(const Input& input, Time now);
  [[nodiscard]] Offer offer(const Input& input, Time now) const;
  [[nodiscard]] bool accepts_offer(const Input& input, Time now) const;
  bool clients_have_left(const Input& input, bool forced, Time now);
  bool should_challenge(const Input& input, Time now);
  bool is_confirmed(const Input& input);
  bool should_take_over(const Input& input, Time now);

  std::chrono::seconds handover_timeout_;
  Probes probes_;
  Role role_ = Role::other;
  std::optional<Time> last_step_;
  Time running_since_{}, role_since_{}, last_write_{}, next_attempt_{};
  std::optional<Time> serving_since_, vacant_since_, displaced_at_;
  bool stands_in_ = false;  // its data was in doubt before it became the writer
  bool hands_over_ = false;
  bool has_known_writer_ = false;
  bool displaces_ = false;  // its last claim was against a writer that may still have clients
  std::optional<WriterRow> row_;
  std::optional<WriterRow> proposed_;  // the row as the last step's write would leave it
  Time row_since_{}, last_confirmed_{}, better_since_{};
  std::size_t writers_proxies_ = 0;  // from the last is_confirmed()
  int challenges_ = 0;               // answered ones of any member, since the health port last confirmed this writer
};

}  // namespace plan::watch
