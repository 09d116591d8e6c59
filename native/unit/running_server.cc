#include "unit/running_server.h"

#include <functional>

#include "datadir/classify.h"
#include "unit/environment.h"
#include "unit/local_tables.h"
#include "unit/repairs.h"

namespace plan::unit {
namespace {

// The data directory is the server's working directory.
datadir::Directory enter_datadir(const std::string& pid) {
  std::filesystem::current_path("/proc/" + pid + "/cwd");
  datadir::Directory datadir(".");
  become_owner_of(datadir);
  return datadir;
}

// The marks that follow matter more.
void try_or_warn(const std::function<void()>& work) {
  try {
    work();
  } catch (const std::runtime_error& error) {
    say("warning: " + std::string(error.what()));
  }
}

// Only a copy from the server's last stop shows its last component, so that one gets a mark.
void keep_view(const datadir::Directory& datadir, bool is_stopping) {
  if (const auto view = datadir.read(datadir::kView)) {
    datadir.write(datadir::kKeptView, *view + std::string(is_stopping ? datadir::kStopMark : ""));
  } else if (const auto kept = datadir.read(datadir::kKeptView); kept && kept->ends_with(datadir::kStopMark)) {
    datadir.write(datadir::kKeptView, kept->substr(0, kept->size() - datadir::kStopMark.size()));
  }
}

void end_protection_from_transfer(const datadir::Directory& datadir, const datadir::DataFiles& files) {
  if (!files.has(intact_folder())) keep_saved_tables(datadir);
  discard_saved_tables(datadir);
  for (const auto& [name, content] : files.entries) {
    if (name.starts_with(datadir::kIntactPrefix)) std::filesystem::remove_all(datadir.path() / name);
  }
  datadir.remove(datadir::kUnsaved);
  return_hidden_data(datadir);
}

}  // namespace

void mark_ready(const std::string& pid) {
  const datadir::Directory datadir = enter_datadir(pid);
  const datadir::DataFiles files = datadir::read_data_files(datadir);
  if (!files.has(datadir::kGrastate)) return;
  try_or_warn([&] { end_protection_from_transfer(datadir, files); });
  if (files.has(datadir::kJoining)) {
    datadir.sync_file_system();  // the scripts of a state transfer do not sync what they receive
    datadir.remove(datadir::kJoining);
  }
  keep_view(datadir, false);  // the copy from an earlier start must not count if this server crashes
  datadir.remove(datadir::kNeedsTransfer);
  datadir.write(datadir::kReady, datadir::parse_view(datadir.read(datadir::kView).value_or("")).id);
}

void mark_stopping(const std::string& pid) {
  const datadir::Directory datadir = enter_datadir(pid);
  try_or_warn([&] {
    if (datadir::classify(datadir::read_data_files(datadir)).has_unrecorded_rejection)
      datadir.write(datadir::kRejected, "");
  });
  keep_view(datadir, true);
}

}  // namespace plan::unit
