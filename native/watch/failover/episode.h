// Decides on Galera's timers in the seconds after a member's server has died. It has no clock and no I/O.
//
// Galera drops a member that has been silent for evs.suspect_timeout. A short timeout applies to all peers, so it is
// safe only while each survivor is heard much more often. An episode therefore has these steps:
//
// 1. The dead server's own watcher confirms that the process has ended. Silence or a closed link alone prove nothing.
// 2. Each survivor quickens its keepalives and join messages, and then votes.
// 3. With equal votes of all survivors, and if these have the quorum, each shortens its timeout.
// 4. While a survivor is late, the timeout is the usual one. Galera checks half a second after each change of it.
// 5. All timers are restored at the new view. Without one, the quick pace outlasts the short timeouts of all voters.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "watch/failover/statement.h"

namespace plan::watch {

enum class Timers : std::uint8_t {
  usual,
  quick_pace,     // of keepalives and join messages
  short_suspect,  // that, and a short evs.suspect_timeout
  short_inactive  // the quick pace, and a short evs.inactive_timeout
};

// Enough of a Primary view to see that it has changed. Only the weight is current while the applier lags.
struct ViewMark {
  std::int64_t id = 0;
  std::int64_t size = 0;
  std::int64_t weight = 0;

  bool operator==(const ViewMark&) const = default;
};

// By address: for how long each open link has been silent
using Silences = std::map<std::string, std::chrono::milliseconds>;

// Whether it is worth asking this peer's watcher
[[nodiscard]] bool is_quiet(const Silences& links, const std::string& peer);

class Episode {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr std::chrono::milliseconds kLate{300};  // two keepalives are missing
  // From the beginning
  static constexpr std::chrono::milliseconds kVotesEnd{2000};
  static constexpr std::chrono::milliseconds kTimeoutsEnd{2500};
  static constexpr std::chrono::milliseconds kPaceEnds{5000};

  struct Setting {
    ViewMark view;
    std::set<std::string> peers;  // all other members of that view
    std::int64_t segment = 0;
    std::int64_t weight = 0;
  };

  struct ServerStatus {
    ViewMark view;
    bool is_gathering = false;  // for a new view
  };

  struct Input {
    Time now;
    Silences links;
    std::optional<ServerStatus> server;                // nothing if it has not answered
    std::map<std::string, Statement> statements = {};  // of those who were to be asked
  };

  struct Decision {
    Timers timers = Timers::usual;   // `usual` ends the episode
    std::optional<Vote> vote = {};   // to be published once the timers are set
    std::set<std::string> ask = {};  // never while a timeout is short: an answer could delay the next step
  };

  Episode(Setting setting, Time began) : setting_(std::move(setting)), began_(began) {}

  Decision step(const Input& input);
  [[nodiscard]] const std::set<std::string>& dead() const { return dead_; }

 private:
  void record(const Input& input);
  [[nodiscard]] std::set<std::string> survivors() const;
  [[nodiscard]] bool has_vote_of(const std::string& peer) const;
  [[nodiscard]] bool is_agreed() const;
  [[nodiscard]] Timers timers_for(const Input& input) const;

  const Setting setting_;
  const Time began_;
  std::set<std::string> dead_;
  std::map<std::string, Vote> votes_;
  std::optional<Time> last_late_;  // when a survivor was last late
  bool has_shortened_ = false;
};

}  // namespace plan::watch
