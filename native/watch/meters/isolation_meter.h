// Notices that Galera has dropped a server that cannot notice it itself.
//
// A server applies a new view only after all earlier writes. Behind a lock, a schema change or a disk that hangs, it
// therefore goes on calling itself Primary. Sessions without wsrep_sync_wait, such as the writer's, then get old rows.
// wsrep_cluster_weight does not wait for the applier, and is 0 without a quorum. But it comes no sooner than the next
// writer, and a server whose disk hangs may not answer at all. The kernel shows earlier that the peers are silent.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "watch/member/seen.h"
#include "watch/system/galera_links.h"

namespace plan::watch {

inline constexpr std::chrono::milliseconds kUsualSuspectTimeout{5000};
inline constexpr std::chrono::milliseconds kShortSuspectTimeout{501};  // for a moment of a failover

// The option evs.suspect_timeout in the value of wsrep_provider_options, as it applies to a member that lives
[[nodiscard]] std::optional<std::chrono::milliseconds> suspect_timeout(const std::string& provider_options);

class IsolationMeter {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // The others count from the last message that they have got, which may be older than the last one of theirs.
  static constexpr std::chrono::milliseconds kLead{500};
  // Galera has dropped the server by then.
  static constexpr std::chrono::seconds kUntilCertain{2};
  // A server that works has applied the new view by then, and its idle sessions need not be cut.
  static constexpr std::chrono::milliseconds kTimeToNotice{150};
  // After the links have returned, proxies get this time to report that they have another writer.
  static constexpr std::chrono::seconds kTimeToReturn{3};

  using ReadLinks = std::function<std::optional<std::vector<GaleraLink>>(std::size_t expected)>;

  struct Obstacles {
    bool waits_for_disk = false;  // see DiskMeter::is_stuck
    bool has_read_lock = false;
  };

  // Takes each poll.
  bool is_isolated(const Answer& answer, const Obstacles& obstacles, const ReadLinks& links, Time now);
  // The next seconds decide, so polls should be frequent and short.
  [[nodiscard]] bool is_in_doubt(Time now) const;

 private:
  void follow_quorum(const Answer& answer, Time now);
  bool update_heard(const ReadLinks& read_links, bool must_search, Time now);

  std::optional<std::int64_t> view_;
  std::optional<Answer> primary_;  // the last answer, if the server then needed others for its quorum
  // When it last had one link, two links, and so on. It stays empty until all links of this view have been seen: Galera
  // may use another port here.
  std::vector<Time> heard_;
  Time next_search_{};
  std::optional<Time> quorum_lost_, quorum_back_;
  bool peers_silent_ = false;
  bool dropped_ = false;  // for certain, so it outlasts the return of the links
};

}  // namespace plan::watch
