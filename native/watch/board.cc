#include "watch/board.h"

#include <algorithm>
#include <filesystem>

#include "base/files.h"
#include "watch/system/log.h"

namespace plan::watch {

namespace fs = std::filesystem;

Status Board::read() {
  std::map<std::string, std::string> cards;
  std::error_code failed;
  for (fs::directory_iterator one(directory_, failed), end; !failed && one != end; one.increment(failed)) {
    if (one->path().extension() != ".json" || one->path().filename() == kComponentsFile) continue;
    if (auto text = read_file(one->path())) cards.emplace(one->path().stem().string(), std::move(*text));
  }
  if (failed) return Error{"cards", "cannot read " + directory_ + ": " + failed.message()};
  for (const auto& [name, text] : cards) take(name, text);
  std::vector<std::string> gone;
  for (const auto& [name, entry] : entries_) {
    if (!cards.contains(name)) gone.push_back(name);
  }
  for (const auto& name : gone) {
    put(name, {});
    say(Level::info, "no longer watched: " + name);
  }
  return Done{};
}

void Board::take(const std::string& name, const std::string& text) {
  const auto known = entries_.find(name);
  if (known != entries_.end() && known->second.text == text) return;
  auto card = read_card(text);
  if (!card) {
    say(Level::warning, "the file " + directory_ + "/" + name + ".json is invalid: " + text_of(card.error()) +
                            "; remove it, and the next agent run writes it again");
    return;
  }
  put(name, {});   // never two for one member
  say(Level::info, "watching " + card->service + " for " + card->process.resource + " of " + card->cluster);
  put(name, {text, std::make_shared<Watcher>(*std::move(card), name, settings_)});
}

// The old watcher ends outside of the lock: its last look may take a while.
void Board::put(const std::string& name, Entry entry) {
  Entry old;
  const std::lock_guard lock(mutex_);
  if (const auto found = entries_.find(name); found != entries_.end()) old = std::move(found->second);
  if (entry.watcher) entries_[name] = std::move(entry);
  else entries_.erase(name);
}

bool Board::alive(std::chrono::milliseconds within) const {
  const std::lock_guard lock(mutex_);
  return std::all_of(entries_.begin(), entries_.end(), [&](const auto& one) { return one.second.watcher->alive(within); });
}

bool Board::delays_daemon() const {
  const std::lock_guard lock(mutex_);
  return std::any_of(entries_.begin(), entries_.end(), [](const auto& one) { return one.second.watcher->delays_daemon(); });
}

std::vector<std::optional<Seen>> Board::seen(std::chrono::milliseconds max_age) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::optional<Seen>> all;
  for (const auto& [name, entry] : entries_) all.push_back(entry.watcher->seen(max_age));
  return all;
}

}  // namespace plan::watch
