// The table mysql.galera_writer on this member's server, over one connection that is kept.
//
// One thread owns it. Each call returns within a few seconds, and after a failed one the next `open` connects again.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "watch/member/seen.h"
#include "watch/sql/session.h"
#include "watch/writer/election.h"

namespace plan::watch {

class WriterTable {
 public:
  // The code of an error that means that the server is not Primary, or has ended.
  static constexpr const char* kNotServing = "writer.not_serving";

  // `directory` has the password of the watcher's account.
  WriterTable(std::uint16_t health_port, std::string directory)
      : health_port_(health_port), directory_(std::move(directory)) {}

  // Returns what this member would write into the row.
  Result<WriterIdentity> open(const Seen& seen);
  // Fails for some seconds after somebody has dropped or replaced the table, so that no watcher writes into a dump that
  // is being loaded. The dump would fail on a table that exists again. Worse, it alters the table under LOCK TABLES,
  // which deadlocks with a write from another member and stops all commits.
  Result<WriterRow> read();
  // Call it after `read`: the list of members is then at least as new as the row. False if that is not known.
  bool has_left(const std::string& node);
  // Replaces the row if it still has this version. It is no error that another member was faster.
  Status replace(const WriterRow& row);
  bool has_local_writes();
  SqlResult run(const std::string& statements);

 private:
  using Clock = std::chrono::steady_clock;

  Result<WriterRow> select_row();
  bool was_replaced(const WriterRow& row);
  SqlResult create();

  const std::uint16_t health_port_;
  const std::string directory_;
  std::string password_;
  Clock::time_point no_login_before_{};
  std::optional<Session> session_;
  WriterIdentity self_;
  int pid_ = 0;  // of the server whose filters were read
  bool filtered_ = false;
  std::string replicated_;
  WriterRow last_row_;
  Clock::time_point no_use_before_{};
  Clock::time_point no_create_before_{};
  std::chrono::seconds create_pause_{1};
  SqlResult created_;
};

}  // namespace plan::watch
