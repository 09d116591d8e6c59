#include "planctl/course.h"

#include <algorithm>
#include <optional>

#include <absl/strings/str_join.h>
#include <boost/json/serialize.hpp>

#include "planctl/trace.h"

namespace plan::planctl {

namespace {

std::string yaml(const boost::json::value& value);

std::string yaml(const boost::json::object& object, bool plain_keys) {
  std::string text;
  for (const auto& [name, value] : object) {
    text += (text.empty() ? "" : ", ") + (plain_keys ? std::string(name) : boost::json::serialize(name)) + ": " + yaml(value);
  }
  return text.empty() ? "{}" : "{ " + text + " }";
}

std::string yaml(const boost::json::value& value) {
  if (value.is_object()) return yaml(value.get_object(), false);
  if (!value.is_array()) return boost::json::serialize(value);
  std::string text;
  for (const boost::json::value& item : value.get_array()) text += (text.empty() ? "" : ", ") + yaml(item);
  return "[" + text + "]";
}

std::string duration_text(engine::Instant at) {
  const std::int64_t ms = at.time_since_epoch().count();
  return ms % 1000 == 0 ? std::to_string(ms / 1000) + "s" : std::to_string(ms) + "ms";
}

using Kind = explore::Event::Kind;

// A step of the test: what happens in it stands in the order of Event::Kind.
struct Part {
  Kind last = Kind::time;
  std::string at;
  std::vector<std::string> taken, sent, run;
  const trial::LaterRun* later = nullptr;                        // in place of `run`: its other keys apply to one member
  std::optional<boost::json::object> resources;
  std::vector<std::pair<std::string, std::string>> fired;        // with what it did
};

std::string queue_name(const trial::Sent& token) { return (token.process.empty() ? "" : token.process + ".") + token.queue; }

std::vector<Part> parts_of(const std::vector<explore::Event>& events, const Paint& paint) {
  std::vector<Part> parts(1);
  for (const explore::Event& event : events) {
    const bool begun = parts.back().last != Kind::time;
    const bool own_step = event.kind == Kind::run && parts.back().last == Kind::run && (event.later || parts.back().later);
    const bool new_results = !event.resources.empty() && parts.back().resources;
    if (event.kind < parts.back().last || (event.kind == Kind::time && begun) || own_step || new_results) parts.emplace_back();
    Part& part = parts.back();
    if (!event.resources.empty()) part.resources = event.resources;
    part.last = event.kind;
    switch (event.kind) {
      case Kind::time: part.at = duration_text(event.at); break;
      case Kind::taken: part.taken.push_back(queue_name(event.token)); break;
      case Kind::sent: part.sent.push_back(yaml({{queue_name(event.token), event.token.value}}, true)); break;
      case Kind::run:
        part.later = event.later;
        if (!event.later) part.run.push_back(event.what);
        break;
      case Kind::happened:
        part.fired.emplace_back(event.what, event.effects.firings.empty() ? "" : firing_text(event.effects.firings.front(), paint));
        break;
    }
  }
  return parts;
}

std::string condition_text(const trial::Condition& condition) {
  const std::string code = yaml(boost::json::string(condition.text));
  return condition.process.empty() ? code : "{ " + yaml(boost::json::string(condition.process)) + ": " + code + " }";
}

// One, or a list in one line.
std::string list_text(const std::vector<std::string>& items) {
  if (items.size() == 1) return items.front();
  return "[" + absl::StrJoin(items, ", ") + "]";
}

}  // namespace

std::string course_text(const std::string& name, const boost::json::object& set, const std::vector<explore::Event>& events,
                        const trial::Condition* expected, const Paint& paint) {
  std::string text = "  " + name + ":\n";
  std::vector<Part> parts = parts_of(events, paint);
  if (std::any_of(parts.begin(), parts.end(), [](const Part& one) { return one.resources.has_value(); })) {
    parts.emplace(parts.begin())->resources.emplace();           // the file's results must not answer another batch first
  }
  if (!set.empty() && !parts.front().run.empty()) parts.insert(parts.begin(), Part{});      // `set` beside `run` is the member's
  std::size_t width = 0;
  for (const Part& part : parts) {
    for (const auto& [action, _] : part.fired) width = std::max(width, action.size());
  }
  for (const Part& part : parts) {
    std::vector<std::string> lines;
    if (&part == &parts.front() && !set.empty()) lines.push_back("set: " + yaml(set, true));
    if (!part.at.empty()) lines.push_back("at: " + part.at);
    for (const auto& [key, items] : {std::pair{"take: ", &part.taken}, std::pair{"send: ", &part.sent}, std::pair{"run: ", &part.run}}) {
      if (!items->empty()) lines.push_back(key + list_text(*items));
    }
    if (part.later) {
      for (const auto& [key, value] : part.later->keys) lines.push_back(std::string(key) + ": " + yaml(value));
    }
    if (part.resources) lines.push_back("resources: " + yaml(*part.resources, false));
    lines.push_back(part.fired.empty() ? "fire: []" : "fire:");
    for (const auto& [action, what] : part.fired) {
      lines.push_back("  - " + action + (what.empty() ? "" : std::string(width - action.size(), ' ') + "  # " + what));
    }
    if (&part == &parts.back() && expected) lines.push_back("expect: " + condition_text(*expected));
    for (const std::string& line : lines) text += (&line == lines.data() ? "    - " : "      ") + line + "\n";
  }
  return text;
}

}  // namespace plan::planctl
