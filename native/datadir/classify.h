// What the files of a data directory mean. Most of it describes a stopped server: a running one may be in the middle of
// DDL, or of a state transfer.
#pragma once

#include <optional>
#include <string>

#include "datadir/data_files.h"
#include "datadir/grastate.h"
#include "datadir/view.h"

namespace plan::datadir {

struct DataState {
  bool has_grastate = false;
  Grastate grastate;
  // The newest record of a Primary component, from Galera's own file or else from the unit's copy
  View view;
  // Galera would try to restore that component.
  bool has_galeras_view = false;
  std::optional<std::string> incarnation;

  // A server was in a cluster with this data.
  bool was_member = false;
  bool is_ready = false;
  bool is_joining = false;
  bool has_transfer_files = false;
  // Why the data may only join by a full state transfer
  std::optional<std::string> transfer_reason;

  // The server crashed during DDL. The data is complete, and InnoDB has its position.
  bool interrupted_ddl = false;
  // The server crashed after a transfer that may not be on disk.
  bool unsynced_transfer = false;
  // A full state transfer has begun to replace the data.
  bool overwritten = false;
  // The last component was made with pc.bootstrap, so the data may have rows that the others lack.
  bool forced = false;
  // The server gave up its state UUID and left its component, and no transfer has touched the data since.
  bool suspect = false;
  // Of suspect data: it happened after the server was ready. Before that, a failed start leaves the same traces.
  bool rejected_in_service = false;
  // kRejected is due: the other traces would go if somebody removed grastate.dat.
  bool has_unrecorded_rejection = false;
  std::optional<std::string> verdict;
  // Tables without any trace of a cluster or a snapshot
  bool foreign = false;
  // grastate.dat has no UUID, not even the zero one. It may have hidden a rejection, or the newest position.
  bool damaged = false;
  // mariadb-backup has copied this data back, and no server has had it in a cluster since.
  bool restored = false;
  bool unsaved = false;
};

[[nodiscard]] DataState classify(const DataFiles& files);

// Whether the server of this installation was ready with the data, so that no transfer, restore or copy has brought its
// last rows.
[[nodiscard]] bool is_own_data(const DataState& data, const std::string& incarnation);

}  // namespace plan::datadir
