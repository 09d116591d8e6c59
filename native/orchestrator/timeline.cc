#include "orchestrator/timeline.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "base/utf8.h"
#include "values/json.h"

namespace plan::orchestrator {

std::string clipped(std::string text, std::size_t bytes) {
  if (text.size() <= bytes) return text;
  std::size_t end = bytes;
  while (end > 0 && Utf8::is_trail(text[end])) --end;
  return text.substr(0, end) + "…";
}

Status Timeline::restore(const StoredEvent& row) {
  constexpr std::size_t kMaxBytes = 1024 * 1024;   // our own text: a limit only against nonsense
  const auto json = values::parse_json(row.text, kMaxBytes, 8);
  const Error damaged{"store.damaged", "event " + std::to_string(row.id) + " of " + row.process + " cannot be read"};
  if (!json || !json->is_object()) return damaged;
  const auto text = [&](const char* name) {
    const auto* value = json->get_object().if_contains(name);
    return value != nullptr && value->is_string() ? std::string(value->get_string()) : std::string();
  };
  const auto number = [&](const char* name) {
    const auto* value = json->get_object().if_contains(name);
    return value != nullptr && value->is_int64() ? value->get_int64() : std::int64_t{0};
  };
  Entry entry{row.id, number("at_ms"), {text("certname"), text("resource"), text("aspect")}, text("text"),
              static_cast<std::uint64_t>(number("changes"))};
  entry.row = row.id;
  if (number("id") > 0) entry.id = static_cast<std::uint64_t>(number("id"));
  if (const auto* fields = json->get_object().if_contains("fields"); fields != nullptr && fields->is_object()) entry.fields = fields->get_object();
  if (!entry.subject.aspect.empty()) known_[entry.subject] = {entry.text};
  keep(std::move(entry));
  next_ = stored_ = row.id + 1;
  return Done{};
}

// An entry displaces only one of its own kind.
void Timeline::keep(Entry entry) {
  const bool command = entry.subject.aspect.empty();
  const bool full = (command ? commands_ : entries_.size() - commands_) == kKept;
  if (entry.fields.contains("pinned") && pinned_.size() < kKept / 2) pinned_[entry.subject] = entry.id;
  else pinned_.erase(entry.subject);
  const auto may_go = [&](const Entry& one) {
    const auto pin = pinned_.find(one.subject);
    return one.subject.aspect.empty() == command && (pin == pinned_.end() || pin->second != one.id);
  };
  if (full) entries_.erase(std::ranges::find_if(entries_, may_go));
  else if (command) ++commands_;
  entries_.push_back(std::move(entry));
}

// The store can only drop its oldest rows. When displaced ones have piled up behind an old entry, all entries get new rows.
void Timeline::append(Entry entry) {
  const std::uint64_t first = entries_.empty() ? next_ : entries_.front().row;
  entry.id = entry.row = next_++;
  entry.text = clipped(std::move(entry.text), kTextBytes);
  keep(std::move(entry));
  if (next_ - entries_.front().row > entries_.size() + kKept) {
    for (auto& one : entries_) one.row = next_++;
  }
  if (entries_.front().row != first) past_ = entries_.front().row - 1;
}

// A budget of kAtOnce, which fills again by one in kPause.
bool Timeline::may_speak_of(const std::string& certname, engine::Instant now) {
  engine::Instant& until = spent_until_[certname];
  if (until > now + (kAtOnce - 1) * kPause) return false;
  until = std::max(until, now) + kPause;
  return true;
}

void Timeline::add(const std::string& text, engine::Instant now, boost::json::object fields) {
  append({0, now.time_since_epoch().count(), {}, text, 1, std::move(fields)});
}

void Timeline::follow(const Subject& subject, const std::string& is, engine::Instant now, boost::json::object fields) {
  const std::string text = clipped(is, kTextBytes);
  unsettled_.erase(subject);
  Known& known = known_[subject];
  if (text.empty()) {
    known = {};
    return;
  }
  if (known.is != text) {
    known.is = text;
    ++known.untold;
  }
  if (known.untold == 0 || !may_speak_of(subject.certname, now)) return;
  append({0, now.time_since_epoch().count(), subject, text, std::exchange(known.untold, 0), std::move(fields)});
}

void Timeline::follow_if_lasting(const Subject& subject, const std::string& is, engine::Instant now, boost::json::object fields) {
  const bool is_news = known_[subject].is != clipped(is, kTextBytes);
  if (is_news && now < unsettled_.try_emplace(subject, now).first->second + kBrief) return;
  follow(subject, is, now, std::move(fields));
}

void Timeline::pin(const Subject& subject, const std::string& text, engine::Instant now) {
  if (pinned_.contains(subject) || !may_speak_of(subject.certname, now)) return;
  append({0, now.time_since_epoch().count(), subject, text, 1, {{"topic", subject.aspect}, {"pinned", true}}});
}

void Timeline::unpin(const Subject& subject, const std::string& text, engine::Instant now) {
  if (pinned_.contains(subject)) append({0, now.time_since_epoch().count(), subject, text});
}

bool Timeline::behind() const {
  return !unsettled_.empty() || std::any_of(known_.begin(), known_.end(), [](const auto& one) { return one.second.untold > 0; });
}

void Timeline::stage(const std::string& process, Transaction& transaction) const {
  for (const auto& entry : entries_) {
    if (entry.row < stored_) continue;
    const boost::json::object json{{"id", entry.id},
                                   {"fields", entry.fields},
                                   {"at_ms", entry.at_ms},
                                   {"certname", entry.subject.certname},
                                   {"resource", entry.subject.resource},
                                   {"aspect", entry.subject.aspect},
                                   {"text", entry.text},
                                   {"changes", entry.changes}};
    transaction.events.push_back({process, entry.row, boost::json::serialize(json)});
  }
  if (past_ > 0) transaction.past.emplace_back(process, past_);
}

void Timeline::committed() {
  stored_ = next_;
  past_ = 0;
}

boost::json::array Timeline::describe() const {
  boost::json::array list;
  for (auto entry = entries_.rbegin(); entry != entries_.rend(); ++entry) {
    const std::string more = entry->changes > 1 ? " (" + std::to_string(entry->changes) + " changes since the previous entry)" : "";
    list.push_back({{"id", entry->id},
                    {"at_ms", entry->at_ms},
                    {"member", entry->subject.certname.empty() ? boost::json::value() : boost::json::value(entry->subject.certname)},
                    {"text", entry->text + more},
                    {"changes", entry->changes}});
    list.back().as_object().insert(entry->fields.begin(), entry->fields.end());
  }
  return list;
}

}  // namespace plan::orchestrator
