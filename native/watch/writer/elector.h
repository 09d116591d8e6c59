// Runs this member's Election in a thread of its own, and answers the health checks that ask for the writer.
//
// It does nothing before the first such check, so a cluster without them gets no table and no writes. Any thread may
// call it, and no call waits.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string_view>
#include <thread>

#include "watch/duties/availability.h"
#include "watch/sql/read_probe.h"
#include "watch/system/log.h"
#include "watch/writer/election.h"
#include "watch/writer/wait_exemption.h"
#include "watch/writer/writer_table.h"
#include "watch/writer/writer_term.h"

namespace plan::watch {

class Elector {
 public:
  static constexpr std::string_view kPath = "/writer";
  static constexpr std::string_view kMembersPath = "/writer/confirm";  // what other members ask
  static constexpr std::string_view kNamePath = "/writer/name";        // what galera-unit asks

  struct Member {
    std::optional<Seen> seen;
    Fitness fitness = Fitness::unfit;
    Readers readers = Readers::closed;
    bool must_stop = false;
    Cutting cutting = Cutting::as_usual;
  };

  // `cards`, `runs`: the watcher's directories in /var/lib and /run
  Elector(std::uint16_t health_port, std::chrono::seconds handover_timeout, const std::string& cards,
          const std::string& runs);
  ~Elector();
  Elector(const Elector&) = delete;
  Elector& operator=(const Elector&) = delete;

  // The thread calls `member` until `stop` returns.
  void start(std::function<Member()> member);
  void stop();

  void record_check(const std::string& peer, const std::optional<ProxyCheck>& proxy);
  // `general`: the answer for all other paths. The state is "unknown", or "ROLE/READERS": writer, claiming, leaving,
  // standby or unfit, and open, last/keep, keep or closed. After unfit may come /stuck or /dropped, for Cutting.
  [[nodiscard]] Availability answer_load_balancer(const Member& member, const Availability& general) const;
  [[nodiscard]] Availability answer_name() const;
  [[nodiscard]] bool is_active() const;
  [[nodiscard]] bool is_writer() const;
  [[nodiscard]] bool reads_wait() const;                                       // see ReadProbe
  [[nodiscard]] bool has_displaced() const;                                    // see Election
  [[nodiscard]] std::optional<std::set<std::string>> proxy_addresses() const;  // see Circumstances
  [[nodiscard]] Availability answer_member(Fitness fitness);
  [[nodiscard]] WriterReport report(Fitness fitness) const;

 private:
  using Clock = std::chrono::steady_clock;

  void run(const std::function<Member()>& member);
  Status step(const Member& member, Election::Input input);
  void follow_role(const Member& member, const ProxyView& proxies);
  bool probe_reads(const Member& member);
  [[nodiscard]] Election::Input checks() const;
  [[nodiscard]] std::string proxy_state(const Member& member) const;
  void publish(const Status& outcome);
  void activate();
  void expire_lost_sessions(const Member& member);

  // The thread's
  WriterTable table_;
  WriterTerm term_;
  Election election_;
  int pid_ = 0;  // of the server
  WaitExemption exemption_;
  bool has_exempt_sessions_;
  ReadProbe read_probe_;
  std::string holder_;
  std::optional<Clock::time_point> failing_since_;
  Clock::time_point next_expiry_{};
  Topic failure_, expiry_failure_, exemption_failure_;

  mutable std::mutex mutex_;  // guards all below
  std::condition_variable wakeup_;
  bool active_ = false, stopping_ = false;
  CheckPace pace_, other_pace_;  // of all checks, and of those that are not from a galera::haproxy
  Proxies proxies_;
  Clock::time_point stepped_{};
  std::string writer_name_;
  std::vector<AwaitedSession> awaited_;
  std::optional<Role> role_;  // nothing before the first step
  bool has_displaced_ = false;
  bool writer_is_unreachable_ = false;
  bool reads_wait_ = false;
  std::string error_;
  std::thread thread_;
};

}  // namespace plan::watch
