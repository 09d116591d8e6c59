// The files that describe the data in a data directory: Galera's own, and this module's marks.
// docs/development/member.md has the table of their combinations.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "datadir/directory.h"

namespace plan::datadir {

inline constexpr std::string_view kGrastate = "grastate.dat";
inline constexpr std::string_view kView = "gvwstate.dat";
// Galera renames this to kView without syncing the directory, so a power cut can undo the rename.
inline constexpr std::string_view kNewView = "gvwstate.dat.tmp";
// The transfer scripts leave one of these two while a transfer is under way.
inline constexpr std::string_view kTransferBegun = "sst_in_progress";
inline constexpr std::string_view kTransferFolder = ".sst";

// A copy of kView, which Galera removes at a clean stop
inline constexpr std::string_view kKeptView = "galera-last-view";
// The server became ready with this data, and has not been started since. Has the id of the last component that is
// known not to be forced.
inline constexpr std::string_view kReady = "galera-ready";
// The data may only join by a full state transfer. Has the reason.
inline constexpr std::string_view kNeedsTransfer = "galera-needs-transfer";
// A start without a grant has not become ready. Has the id of the component before it. Transfers spare files named
// *.log.
inline constexpr std::string_view kJoining = "galera-joining.log";
// With the host's name, a folder: no transfer has begun to replace the data, because each first removes the folders
// that the donor lacks.
inline constexpr std::string_view kIntactPrefix = ".galera-intact-";
// Galera has found the data inconsistent. Has the verdict of the vote, once an agent run knows it.
inline constexpr std::string_view kRejected = "galera-rejected";
// Tables that do not replicate could not be saved at a start.
inline constexpr std::string_view kUnsaved = "galera-unsaved";
// The id of the installation that was last Synced with this data
inline constexpr std::string_view kIncarnation = "galera-incarnation";
// The checksum of the snapshot with which the data began
inline constexpr std::string_view kSnapshot = "galera-snapshot";

// The reasons in kNeedsTransfer
inline constexpr std::string_view kAfterDdl = "ddl";
inline constexpr std::string_view kDiverged = "diverged";      // an agent run has kept the data, or was told not to
inline constexpr std::string_view kIncomplete = "incomplete";  // the data lacks rows that its position claims
inline constexpr std::string_view kContained = "contained";    // the state UUID was lost for a harmless reason

struct DataFiles {
  // All entries of the directory. Those of the names above have their content.
  std::map<std::string, std::string, std::less<>> entries;
  // Whether a user's schema has a table of InnoDB. It matters, and is searched, only while grastate.dat has no UUID.
  bool has_tables = false;

  [[nodiscard]] bool has(std::string_view name) const { return entries.contains(name); }
  [[nodiscard]] bool has_prefix(std::string_view prefix) const;
  [[nodiscard]] std::optional<std::string> text(std::string_view name) const;
};

// A missing directory has no files. An unreadable file is a failure: its content could forbid a start.
[[nodiscard]] DataFiles read_data_files(const Directory& datadir);

// Calls `visit` for each file in a user's schema, until that returns true. Returns whether it did.
bool find_user_file(const Directory& datadir,
                    const std::function<bool(const std::filesystem::directory_entry&)>& visit);

}  // namespace plan::datadir
