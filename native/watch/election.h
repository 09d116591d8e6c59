// One member's part in choosing the writer: the member to which load balancers send all writes.
//
// The choice is one replicated row, and each change is a compare-and-swap on its version. The row changes only when the
// writer does, so an idle cluster stays idle. A writer loses its place in three ways:
//
//   it hands over     It sends new clients away, waits until the others have stopped writing, and vacates the row.
//                     One that is a donor, or that load balancers no longer check, first only offers the row, and
//                     hands over when a better member names itself as the successor.
//   it has left       Galera's Primary component no longer has its server.
//   it is challenged  Another member finds that its health port does not confirm it, and marks the row. A working
//                     writer removes the mark in time, so a firewall between members does not move it.
//
// This avoids conflicts and is no fence: Galera stays correct with two writers.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "watch/availability.h"
#include "watch/check_pace.h"

namespace plan::watch {

struct WriterIdentity {
  std::string node = {};    // wsrep_gcomm_uuid; empty while the row is vacant
  std::string member = {};  // wsrep_node_name
  std::string url = {};     // of its health port

  bool operator==(const WriterIdentity&) const = default;
};

struct WriterRow {
  std::int64_t version = 0;  // 0: there is no row
  WriterIdentity writer = {};
  std::string successor = {};  // the member that a switchover has named
  bool challenged = false;
  bool offered = false;

  bool operator==(const WriterRow&) const = default;
};

enum class Role : std::uint8_t {
  other,
  writer,
  leaving,  // it still holds the row, and takes no new clients
  former,   // it has handed over, and its remaining clients may finish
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
  static constexpr std::chrono::seconds kUntilFirstCheck{12};

  struct Input {
    WriterRow row;
    bool writer_has_left = false;
    WriterIdentity self;
    Fitness fitness = Fitness::unfit;
    Checked checked = Checked::never;
  };

  // These take time, so they are called only when their answer matters.
  struct Probes {
    std::function<bool(const std::string& url)> confirms_writer;
    std::function<bool()> has_local_writes;  // open ones, or any since the last call
  };

  Election(std::chrono::seconds handover_timeout, Probes probes);

  // Returns what should replace the row of that version.
  [[nodiscard]] std::optional<WriterRow> step(const Input& input, Time now);
  // Instead of a step, if the row cannot be read. A writer that serves keeps its clients.
  void step_without_row(Fitness fitness);

  [[nodiscard]] Role role() const { return role_; }
  // The writer answers challenges, but not on its health port.
  [[nodiscard]] bool writer_is_unreachable() const { return challenges_ > 1; }

 private:
  std::optional<WriterRow> decide(const Input& input, Time now);
  std::optional<WriterRow> follow(const Input& input, Time now);
  std::optional<WriterRow> serve(const Input& input, Time now);
  std::optional<WriterRow> leave(const WriterRow& row, Time now);
  bool should_challenge(const WriterRow& row, Time now);

  std::chrono::seconds handover_timeout_;
  Probes probes_;
  Role role_ = Role::other;
  Time first_step_ = Time::max();
  Time role_since_{}, last_write_{};
  std::optional<WriterRow> row_;
  std::optional<WriterRow> proposed_;  // the row as the last step's write would leave it
  Time row_since_{}, last_confirmed_{};
  int challenges_ = 0;  // answered ones of any member, since the health port last confirmed this writer
};

}  // namespace plan::watch
