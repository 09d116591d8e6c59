// Galera saves a new view in gvwstate.dat at once, but the server applies it only after all earlier writes. If all
// servers of that view crash in between, Galera would restore it without those writes, which a member that has left may
// have acknowledged. Such a server therefore starts only after another one of its view (invariant S35).
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "watch/member/components.h"
#include "watch/member/seen.h"

namespace plan::watch {

struct SavedView {
  std::string id;
  std::int64_t size = 0;

  bool operator==(const SavedView&) const = default;
};

// Nothing after a clean stop.
[[nodiscard]] std::optional<SavedView> read_saved_view(const std::filesystem::path& directory);

// The seqno in grastate.dat. A running server has one there only while Galera is paused.
[[nodiscard]] std::optional<std::int64_t> saved_seqno(const std::filesystem::path& directory);

// The addresses of the servers that this one hears from; nothing if they cannot be found.
[[nodiscard]] std::optional<std::set<std::string>> galera_peers(int pid);

// The view without a member that has left, if the server with this answer has not applied it yet
[[nodiscard]] std::optional<SavedView> view_ahead_of(const Answer& answer);

// What the record of a running server says now. A peer that has fallen silent may have applied the view, so it stays.
[[nodiscard]] std::optional<UnappliedView> updated(const std::optional<UnappliedView>& known, const SavedView& ahead,
                                                   std::optional<std::set<std::string>> peers);

// For a server that does not run yet
[[nodiscard]] ViewOnDisk view_on_disk(const ComponentRecords& records);

// Returns when the server may start. `pause` waits between two attempts, and `listens` tries Galera's port at an
// address.
void await_peer_of_view(const std::string& components_file, const std::function<bool(const std::string&)>& listens,
                        const std::function<void()>& pause);

[[nodiscard]] bool galera_listens(const std::string& address);

}  // namespace plan::watch
