// Follows the polls of one database server, and adds each Primary component that it enters to the file of components.
//
// One thread owns it. Another writes the file, because a slow fsync must not delay the polls that health checks use.
#pragma once

#include <functional>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "watch/member/components.h"
#include "watch/member/seen.h"
#include "watch/system/log.h"

namespace plan::watch {

class ComponentRecorder {
 public:
  // Returns the component that the server's tables show, or nothing if they cannot be read now.
  using ReadComponent = std::function<std::optional<Component>()>;

  explicit ComponentRecorder(std::string path) : path_(std::move(path)) {}
  ~ComponentRecorder() { flush(); }
  ComponentRecorder(const ComponentRecorder&) = delete;
  ComponentRecorder& operator=(const ComponentRecorder&) = delete;

  // Takes each poll. `invocation` identifies the server process. `read` is called until the component is known.
  void observe(const Answer& answer, const std::string& invocation, const ReadComponent& read);
  // Changes the file, unless a write is under way. So call it at each poll for as long as its reason holds.
  void amend(const std::function<ComponentRecords(ComponentRecords)>& change);
  // The last seqno that was sampled in the last known component
  [[nodiscard]] std::int64_t last_seqno() const { return last_ ? seqno_ : kUnknownDeparture; }
  // Waits until all that was observed is on disk, or could not be written.
  void flush();
  [[nodiscard]] ComponentRecords records() const { return read_components(path_); }

 private:
  void follow(const Answer& answer, const std::string& invocation, const ReadComponent& read);
  void start_writing();
  void finish_writing();

  const std::string path_;
  std::optional<ComponentChange> last_;  // the last component that was read
  std::int64_t seqno_ = 0;               // the last one that was sampled in it
  bool left_primary_ = false;            // since then
  bool unobserved_ = true;
  std::vector<ComponentChange> unwritten_;  // oldest first
  std::size_t being_written_ = 0;           // how many of them
  std::future<Status> writing_;
  Topic trouble_;
};

}  // namespace plan::watch
