// Which store this member's cluster is in, as a file that agent runs and the watcher share.
//
// Two orchestrators with different stores know nothing of each other's grants, so a member that used both could help to
// start a second cluster. Once a member has seen a shared store, it accepts no answer from any other store.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/result.h"

namespace plan::transport {

// The header Plan-Store: "ID; shared" or "ID".
struct StoreIdentity {
  std::string id;
  bool shared = false;

  static StoreIdentity parse(std::string_view header);
  bool operator==(const StoreIdentity&) const = default;
};

class StoreRecord {
 public:
  explicit StoreRecord(std::string path) : path_(std::move(path)) { reload(); }

  // The other process may have written the file, and an operator may have removed it.
  void reload();
  // Nothing before the first answer of any orchestrator.
  [[nodiscard]] const std::optional<StoreIdentity>& known() const { return known_; }
  // Records the store of the orchestrator at `url`, or refuses it with "transport.other_store". `first`: this is the
  // member's first address, the only one where a store that is not shared counts.
  [[nodiscard]] Status accept(const StoreIdentity& store, const std::string& url, bool first);
  // Why the file is out of date. The store is then only known in memory, and each accept() tries again.
  [[nodiscard]] const std::optional<Error>& unwritten() const { return unwritten_; }

 private:
  std::string path_;
  std::optional<StoreIdentity> known_;
  std::optional<Error> unwritten_;
};

}  // namespace plan::transport
