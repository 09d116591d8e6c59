#include "watch/recovery/saved_view.h"

#include <algorithm>

#include "datadir/data_files.h"
#include "datadir/grastate.h"
#include "datadir/view.h"
#include "watch/system/galera_links.h"
#include "watch/system/log.h"
#include "watch/system/port_probe.h"

namespace plan::watch {
namespace {

std::string text_of_file(const std::filesystem::path& directory, std::string_view name) {
  // The service may not act as the server's account, so it follows none of its links.
  if (std::error_code missing; std::filesystem::is_symlink(directory / name, missing)) return "";
  try {
    return datadir::Directory(directory).read(name).value_or("");
  } catch (const datadir::FileError&) {
    return "";  // Galera cannot use the file either, and galera-unit names the cause
  }
}

}  // namespace

std::optional<SavedView> read_saved_view(const std::filesystem::path& directory) {
  const auto view = datadir::parse_view(text_of_file(directory, datadir::kView));
  if (!view.has_end) return std::nullopt;
  return SavedView{printable(view.id.substr(0, view.id.size() - 1)), std::ssize(view.members)};
}

std::optional<std::int64_t> saved_seqno(const std::filesystem::path& directory) {
  const std::int64_t seqno = datadir::parse_grastate(text_of_file(directory, datadir::kGrastate)).seqno;
  return seqno < 0 ? std::nullopt : std::optional(seqno);
}

std::optional<std::set<std::string>> galera_peers(int pid) {
  const auto links = GaleraLinks().read(pid, 1);
  if (!links) return std::nullopt;
  std::set<std::string> peers;
  for (const GaleraLink& link : *links) {
    if (link.is_alive()) peers.insert(link.address);
  }
  return peers;
}

std::optional<SavedView> view_ahead_of(const Answer& answer) {
  if (answer.cluster_status != "Primary" || answer.directories.empty()) return std::nullopt;
  auto view = read_saved_view(answer.directories.front());
  return view && view->size < answer.cluster_size ? view : std::nullopt;
}

std::optional<UnappliedView> updated(const std::optional<UnappliedView>& known, const SavedView& ahead,
                                     std::optional<std::set<std::string>> peers) {
  const bool is_known = known && known->id == ahead.id;
  if (!peers) return is_known ? known : std::nullopt;
  if (is_known) peers->insert(known->peers.begin(), known->peers.end());
  return UnappliedView{ahead.id, *std::move(peers)};
}

ViewOnDisk view_on_disk(const ComponentRecords& records) {
  if (records.empty() || records.back().datadir.empty()) return ViewOnDisk::none;
  const ComponentRecord& last = records.back();
  const auto view = read_saved_view(last.datadir);
  if (!view) return ViewOnDisk::none;
  return last.unapplied_view && last.unapplied_view->id == view->id ? ViewOnDisk::unapplied : ViewOnDisk::restorable;
}

void await_peer_of_view(const std::string& components_file, const std::function<bool(const std::string&)>& listens,
                        const std::function<void()>& pause) {
  Topic waiting;
  for (;; pause()) {
    const ComponentRecords records = read_components(components_file);
    const auto view = view_on_disk(records) == ViewOnDisk::unapplied ? records.back().unapplied_view : std::nullopt;
    if (!view || std::ranges::any_of(view->peers, listens)) return;
    waiting.say(Level::warning,
                "this server crashed before it had applied the last writes of a member that left. It starts when a "
                "server that has those writes runs: bring back all members, and run 'puppet agent -t'. If the "
                "orchestrator is down, see 'puppet galera emergency_start'");
  }
}

bool galera_listens(const std::string& address) {
  return probe_port(address, std::to_string(kGaleraPort), std::chrono::seconds(1)) == PortState::open;
}

}  // namespace plan::watch
