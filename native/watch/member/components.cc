#include "watch/member/components.h"

#include <algorithm>
#include <climits>
#include <filesystem>
#include <system_error>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "base/files.h"
#include "protocol/fields.h"

namespace plan::watch {
namespace {

constexpr std::size_t kKept = 8;
constexpr std::size_t kMaxMembers = 1024;

// A minority is Primary after pc.bootstrap, which a script may run before the next poll sees the loss of quorum.
bool is_minority(const Component& before, const Component& now) {
  const auto stayed = std::count_if(before.members.begin(), before.members.end(), [&](const std::string& name) {
    return std::binary_search(now.members.begin(), now.members.end(), name);
  });
  return 2 * stayed < std::ssize(before.members);
}

// A server that loses its quorum and rejoins misses at least one view, so one step between views hides no rejoin.
bool stayed_primary(const ComponentRecord& last, const ComponentChange& change) {
  if (change.left_primary || change.invocation.empty() || last.invocation != change.invocation) return false;
  if (is_minority(last.component, change.component)) return false;
  return !change.unobserved || last.component.view + 1 == change.component.view;
}

// A missing or damaged one counts as none.
std::optional<UnappliedView> read_unapplied_view(const boost::json::value* json) {
  if (json == nullptr) return std::nullopt;
  protocol::Fields fields(*json, "");
  UnappliedView view{fields.text("id")};
  const auto* peers = fields.list("peers", kMaxMembers);
  if (peers == nullptr || fields.error()) return std::nullopt;
  for (const auto& peer : *peers) {
    if (peer.is_string()) view.peers.emplace(peer.get_string());
  }
  return view;
}

std::optional<ComponentRecord> read_record(const boost::json::value& json) {
  protocol::Fields fields(json, "");
  const auto number = [&](std::string_view name) { return static_cast<std::int64_t>(fields.number(name)); };
  ComponentRecord record{.component = {fields.text("state_uuid"), number("view"), number("from")},
                         .to = number("to"),
                         .since = number("since"),
                         .invocation = fields.optional_text("invocation"),
                         .datadir = fields.optional_text("datadir", PATH_MAX),
                         .unapplied_view = read_unapplied_view(fields.find("unapplied_view"))};
  if (const auto* left = fields.find("left_at"); left != nullptr && left->is_int64())
    record.left_at = left->get_int64();
  const auto* members = fields.list("members", kMaxMembers);
  if (members == nullptr || fields.error()) return std::nullopt;
  for (const auto& name : *members) {
    if (!name.is_string()) return std::nullopt;
    record.component.members.emplace_back(name.get_string());
  }
  return record;
}

boost::json::object reported_fields(const ComponentRecord& record) {
  const Component& component = record.component;
  return {
      {"state_uuid", component.state_uuid},
      {"view", component.view},
      {"from", component.from},
      {"to", record.to},
      {"members", boost::json::array(component.members.begin(), component.members.end())},
      {"since", record.since},
      {"invocation", record.invocation},
  };
}

boost::json::object stored_fields(const ComponentRecord& record) {
  boost::json::object fields = reported_fields(record);
  if (!record.datadir.empty()) fields["datadir"] = record.datadir;
  if (record.left_at) fields["left_at"] = *record.left_at;
  if (const auto& view = record.unapplied_view) {
    fields["unapplied_view"] = {{"id", view->id},
                                {"peers", boost::json::array(view->peers.begin(), view->peers.end())}};
  }
  return fields;
}

}  // namespace

ComponentRecords with_change(ComponentRecords records, const ComponentChange& change) {
  const Component& added = change.component;
  if (!records.empty() && records.back().component == added && records.back().invocation == change.invocation) {
    return records;
  }
  const auto dropped = std::erase_if(records, [&](const ComponentRecord& one) {
    return one.component.state_uuid != added.state_uuid || one.component.from >= added.from;
  });
  std::int64_t since = added.from;
  if (dropped == 0 && !records.empty() && stayed_primary(records.back(), change)) {
    since = records.back().since;
    if (records.back().component.view + 1 == added.view) records.back().to = added.from - 1;
  }
  for (auto& one : records) {
    if (one.component == change.previous) one.to = std::max(one.to, change.previous_seqno);
    one.to = std::min(one.to, added.from - 1);
  }
  records.push_back({added, added.from, since, change.invocation, change.datadir});
  if (records.size() > kKept) records.erase(records.begin(), records.end() - kKept);
  return records;
}

boost::json::array to_json(const ComponentRecords& records) {
  boost::json::array all;
  for (const auto& record : records) all.push_back(reported_fields(record));
  return all;
}

ComponentRecords read_components(const std::string& path) {
  boost::system::error_code damaged;
  const auto json = boost::json::parse(read_file(path).value_or(""), damaged);
  if (damaged || !json.is_array()) return {};
  ComponentRecords records;
  for (const auto& one : json.get_array()) {
    auto record = read_record(one);
    if (!record) return {};
    records.push_back(*std::move(record));
  }
  return records;
}

Status write_components(const std::string& path, const ComponentRecords& records) {
  boost::json::array all;
  for (const auto& record : records) all.push_back(stored_fields(record));
  return write_atomically(path, boost::json::serialize(all) + "\n");
}

}  // namespace plan::watch
