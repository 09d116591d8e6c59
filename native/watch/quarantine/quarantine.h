// Keeps a server whose disk hangs from stopping the others, and undoes that when the disk works again.
//
// Such a server still receives write sets, and after a few dozen its flow control pauses the whole cluster. There are
// two measures:
//
//   out of flow control   gcs.fc_limit is raised. That leaves the view and the quorum alone, and is enough for a
//                         writer, whose queue is empty. It does not take back a pause that the server has asked for:
//                         only its applier or a new view does. wsrep_desync would itself wait for that pause.
//   out of the component  SIGSTOP freezes the server, and the others drop it after evs.suspect_timeout. After SIGCONT
//                         it rejoins. gmcast.isolate cannot be set with the plugin wsrep-provider, as in MariaDB 11.8.
//
// Each member syncs gvwstate.dat in a new view, and falls silent if its disk hangs, too. The second measure is
// therefore taken only if members that have just tested their disks keep the quorum.
//
// A file in /run records the measures before they are taken, so the next watcher undoes them if this one dies. They end
// with the server's process.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "watch/member/seen.h"
#include "watch/quarantine/peer_disk.h"
#include "watch/sql/provider_options.h"
#include "watch/system/log.h"

namespace plan::watch {

class Quarantine {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // While the server is in the component, the others keep all write sets that it has not committed.
  static constexpr std::chrono::seconds kUntilFreeze{120};
  // The measures end when the disk has worked for so long, and the server's queue has stopped shrinking.
  static constexpr std::chrono::seconds kUntilRelease{10};
  static constexpr const char* kNoLimit = "1000000007";  // no user's value

  // Each takes the server's pid.
  struct Probes {
    std::function<Result<ProviderOptions>(int)> read_options;
    std::function<Status(int, const std::string& statement)> run;
    std::function<Status(int, int signal)> signal;
    std::function<std::vector<PeerDisk>(int)> ask_peers;
    std::function<bool(int)> waits_for_disk;  // in one request, since the last call
  };

  Quarantine(std::string file, Probes probes);

  void step(const Seen& seen, Time now);

  // Whether another member could take over as the writer, as far as that is known
  [[nodiscard]] bool others_can_go_on() const { return others_can_go_on_ || is_in_force(); }
  [[nodiscard]] bool is_in_force() const { return record_.frozen || !record_.fc_limit.empty(); }

 private:
  struct Record {
    std::string invocation = {};
    bool frozen = false;
    std::string fc_limit = {};  // the server's own, if it was raised
  };

  Status impose(int pid, Time now);
  Status raise_limit(int pid, const Result<ProviderOptions>& options);
  Status freeze(int pid);
  void release_when_due(const Seen& seen, Time now);
  Status thaw(int pid);
  Status restore_limit(int pid);
  Status save(const Record& record);

  const std::string file_;
  const Probes probes_;
  Record record_;
  bool others_can_go_on_ = false;
  bool has_raised_limit_ = false;  // for certain, and by this watcher
  std::optional<Time> hangs_since_, calm_since_;
  std::int64_t shortest_queue_ = 0;
  Topic news_, failure_;
};

}  // namespace plan::watch
