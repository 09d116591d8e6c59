// The members of this node that are watched: one for each card in the directory, as cards come, change and go.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "watch/watcher.h"

namespace plan::watch {

class Board {
 public:
  Board(std::string directory, WatcherSettings settings) : directory_(std::move(directory)), settings_(std::move(settings)) {}

  // Takes the cards as they are now. One that is not understood is reported, and changes nothing.
  Status read();
  // The last look at each member; nothing for one whose look is older than this. Any thread may ask.
  [[nodiscard]] std::vector<std::optional<Seen>> seen(std::chrono::milliseconds max_age) const;
  // Does somebody look at each of them?
  [[nodiscard]] bool alive(std::chrono::milliseconds within) const;
  [[nodiscard]] bool delays_daemon() const;   // any of the watchers

 private:
  struct Entry {
    std::string text;
    std::shared_ptr<Watcher> watcher;
  };
  void take(const std::string& name, const std::string& text);
  void put(const std::string& name, Entry entry);

  const std::string directory_;
  const WatcherSettings settings_;
  mutable std::mutex mutex_;   // guards the next one; only read() changes it
  std::map<std::string, Entry> entries_;
};

}  // namespace plan::watch
