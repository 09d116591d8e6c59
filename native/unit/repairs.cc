#include "unit/repairs.h"

#include <fstream>

#include "datadir/gcache_file.h"
#include "datadir/marks.h"
#include "unit/environment.h"

namespace plan::unit {
namespace {

void save_tables_or_fail(const datadir::Directory& datadir, const StartFacts& facts, Way way) {
  const auto error = save_local_tables(datadir, facts.local_tables.value_or(LocalTables{}));
  if (!error) return;
  const std::string message = "cannot save the tables that Galera does not replicate (" + *error +
                              "): mariadbd is not started. Check that tar is installed and " + datadir.path().string() +
                              " has room, and run 'puppet agent -t'";
  // The mark is empty, so a full disk has room for it.
  if (way == Way::join_by_full_transfer) datadir.write(datadir::kUnsaved, "");
  throw Failure(message);
}

// The start does not depend on these two: a gcache in another place may be out of this account's reach.
bool remove_gcache(const std::filesystem::path& gcache) {
  std::error_code error;
  std::filesystem::remove(gcache, error);
  if (error) say("warning: " + std::string(datadir::FileError("remove", gcache, error.value()).what()));
  return !error;
}

void remove_stale_gcache(const std::filesystem::path& gcache, const std::string& seqno) {
  std::error_code missing;
  if (!std::filesystem::is_regular_file(std::filesystem::symlink_status(gcache, missing))) return;
  std::ifstream file(gcache, std::ios::binary);
  const auto end = datadir::end_of_crashed_gcache(file);
  if (end && *end < std::stoll(seqno) && remove_gcache(gcache)) {
    say("removed the gcache, which ends at " + std::to_string(*end) + ", before position " + seqno);
  }
}

void run_guard(const std::filesystem::path& script, const std::string& origin, const datadir::Directory& datadir) {
  if (run({"sh", script, "joining", origin}, {.captures_errors = false, .directory = datadir.path()}).ok()) return;
  throw datadir::FileError("cannot write to " + datadir.path().string(), EIO);
}

// An agent run can take the token back at any time. The unlinking decides who was first, so a token that is gone is an
// error here.
void spend_token(const StartFacts& facts) {
  if (read_token() == facts.token &&
      datadir::Directory(token_file().parent_path()).remove(token_file().filename().native())) {
    return;
  }
  throw Failure("the grant was taken back, so mariadbd is not started: an agent run starts it again");
}

}  // namespace

void carry_out(const Step& step, const StartFacts& facts, Way way, const std::filesystem::path& scripts) {
  const datadir::Directory datadir(facts.datadir);
  const auto gcache = datadir::gcache_file(facts.datadir, facts.options);
  switch (step.repair) {
    case Repair::record_rejection: datadir.write(datadir::kRejected, ""); break;
    case Repair::record_unsaved_tables: datadir.write(datadir::kUnsaved, ""); break;
    case Repair::require_full_transfer: datadir::require_full_transfer(datadir, step.value); break;
    case Repair::set_state_uuid: datadir::change_grastate(datadir, {step.value, -1}); break;
    case Repair::mark_transfer_begun:
      if (!facts.files.has(datadir::kTransferBegun)) datadir.write(datadir::kTransferBegun, "");
      break;
    case Repair::save_local_tables: save_tables_or_fail(datadir, facts, way); break;
    case Repair::discard_saved_tables: discard_saved_tables(datadir); break;
    case Repair::mark_intact:
      if (!facts.files.has(facts.intact_folder)) std::filesystem::create_directory(facts.datadir / facts.intact_folder);
      break;
    case Repair::return_hidden_data: return_hidden_data(datadir); break;
    case Repair::remove_gcache: remove_gcache(gcache); break;
    case Repair::remove_stale_gcache: remove_stale_gcache(gcache, step.value); break;
    case Repair::put_view_aside: datadir::put_view_aside(datadir); break;
    case Repair::mark_joining: datadir.write(datadir::kJoining, step.value); break;
    case Repair::unmark_joining: datadir.remove(datadir::kJoining); break;
    case Repair::guard_events: run_guard(scripts / "guard-events", step.value, datadir); break;
    case Repair::guard_replica: run_guard(scripts / "guard-replica", step.value, datadir); break;
    case Repair::unmark_ready: datadir.remove(datadir::kReady); break;
    case Repair::spend_token: spend_token(facts); break;
  }
}

std::string describe(const Step& step, const StartFacts& facts) {
  const std::string gcache = datadir::gcache_file(facts.datadir, facts.options);
  switch (step.repair) {
    case Repair::record_rejection: return "record that Galera has rejected the data";
    case Repair::record_unsaved_tables: return "record that tables which do not replicate are not saved";
    case Repair::require_full_transfer:
      return "mark the data '" + step.value + "', so that it joins by a full transfer";
    case Repair::set_state_uuid: return "write the state UUID " + step.value + " into grastate.dat";
    case Repair::mark_transfer_begun: return "mark the data as that of an interrupted transfer";
    case Repair::save_local_tables: return "save the tables that Galera does not replicate";
    case Repair::discard_saved_tables: return "remove an earlier copy of the tables that Galera does not replicate";
    case Repair::mark_intact: return "mark the data as untouched by a transfer";
    case Repair::return_hidden_data: return "move the data from before a restore back to .snapshot";
    case Repair::remove_gcache: return "remove " + gcache;
    case Repair::remove_stale_gcache: return "remove " + gcache + " if it ends before the server's position";
    case Repair::put_view_aside: return "put gvwstate.dat aside, so that Galera does not restore the last component";
    case Repair::mark_joining: return "record that the server joins";
    case Repair::unmark_joining: return "forget an earlier attempt to join";
    case Repair::guard_events: return "record whose scheduled events the data has";
    case Repair::guard_replica: return "record whose replication channels the data has";
    case Repair::unmark_ready: return "remove the mark that the server was ready";
    case Repair::spend_token: return "remove the token of the grant";
  }
  return {};
}

void return_hidden_data(const datadir::Directory& datadir) {
  const datadir::Directory hidden(datadir.path() / kHiddenData);
  const auto names = hidden.names();
  if (names.empty()) return;
  std::filesystem::create_directory(datadir.path() / ".snapshot");
  for (const std::string& name : names) hidden.rename(name, "../.snapshot/" + name);
  std::filesystem::remove(hidden.path());
}

}  // namespace plan::unit
