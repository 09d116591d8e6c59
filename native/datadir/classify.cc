#include "datadir/classify.h"

#include "datadir/lines.h"

namespace plan::datadir {
namespace {

std::optional<std::string> first_line(const DataFiles& files, std::string_view name) {
  const auto text = files.text(name);
  return text ? std::optional(lines_of(*text).front()) : std::nullopt;
}

bool names_view(const DataFiles& files, std::string_view mark, const View& view) {
  return !view.id.empty() && files.text(mark) == view.id;
}

void find_newest_view(const DataFiles& files, DataState& data) {
  data.view = parse_view(files.text(kNewView).value_or(""));
  data.has_galeras_view = data.view.is_complete() || files.has(kView);
  if (!data.view.is_complete()) data.view = parse_view(files.text(files.has(kView) ? kView : kKeptView).value_or(""));
}

}  // namespace

DataState classify(const DataFiles& files) {
  DataState data;
  data.has_grastate = files.has(kGrastate);
  data.grastate = parse_grastate(files.text(kGrastate).value_or(""));
  find_newest_view(files, data);
  data.incarnation = first_line(files, kIncarnation);
  data.was_member = data.has_grastate || data.has_galeras_view || data.incarnation.has_value();
  data.is_ready = files.has(kReady);
  data.is_joining = files.has(kJoining);
  data.has_transfer_files = files.has(kTransferBegun) || files.has(kTransferFolder);
  data.transfer_reason = first_line(files, kNeedsTransfer);
  data.verdict = first_line(files, kRejected);
  data.unsaved = files.has(kUnsaved);
  const bool is_zero = data.grastate.has_zero_uuid;
  const bool is_intact = files.has_prefix(kIntactPrefix);

  // Galera writes the zero UUID during DDL, during a state transfer, and when it finds the data inconsistent. A
  // transfer happens before the server is ready, and an inconsistent server leaves its component, which removes
  // gvwstate.dat.
  data.interrupted_ddl = is_zero && data.is_ready && data.has_galeras_view && !data.has_transfer_files;
  const bool has_left = is_zero && !data.has_galeras_view && !data.transfer_reason && !data.has_transfer_files;
  data.suspect = files.has(kRejected) || (has_left && (data.is_ready || is_intact));
  data.rejected_in_service = data.is_ready || files.has(kRejected);
  data.has_unrecorded_rejection = has_left && data.is_ready && files.has(kKeptView) && !files.has(kRejected);

  // The last start joined a new component. The transfer scripts do not sync what they receive, so files may be empty.
  // A component that Galera has restored does not count, or all its members would be incomplete. Neither does data that
  // no transfer has touched: a donor that restarts forms a component with its waiting joiner.
  data.unsynced_transfer = data.is_joining && data.has_galeras_view && data.view.bootstrap == false &&
                           !names_view(files, kJoining, data.view) && (!is_intact || is_zero);
  data.overwritten =
      !is_intact && !data.rejected_in_service && (data.has_transfer_files || (data.is_joining && is_zero));

  // Galera sets the same flag when it restores a component, but that happens before the server is ready.
  data.forced = data.is_ready && data.view.bootstrap == true && !names_view(files, kReady, data.view);

  data.foreign = files.has_tables && !data.has_grastate && !files.has_prefix("galera-") && !data.has_transfer_files;

  // A first start creates the file before it writes to it, but has no data to lose.
  data.damaged = data.has_grastate && !data.grastate.uuid && !is_zero && !data.transfer_reason &&
                 !data.has_transfer_files && (data.is_ready || is_intact || files.has_tables);

  // A grastate.dat proves nothing here: MariaDB's manual has the operator write one after a restore.
  const bool has_served =
      data.is_ready || data.incarnation || files.has(kSnapshot) || files.has(kView) || files.has(kKeptView);
  data.restored = (files.has("xtrabackup_info") || files.has("mariadb_backup_info")) && !has_served && !is_zero &&
                  !data.has_transfer_files;
  return data;
}

bool is_own_data(const DataState& data, const std::string& incarnation) {
  return data.is_ready && data.incarnation.value_or(incarnation) == incarnation;
}

}  // namespace plan::datadir
