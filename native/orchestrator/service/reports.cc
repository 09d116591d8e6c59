// Takes the reports of watchers, proxies and replicas.
#include <algorithm>

#include <boost/json/serialize.hpp>

#include "orchestrator/access/admission.h"
#include "orchestrator/service/service_state.h"
#include "orchestrator/watch.h"
#include "protocol/fields.h"
#include "values/json.h"

namespace plan::orchestrator {
namespace {

constexpr std::size_t kMaxSeenFields = 32, kMaxSeenText = 256, kMaxDetailBytes = 64 * 1024;
constexpr std::size_t kMaxWorkBytes = 128 * 1024;
constexpr int kMaxDetailDepth = 8, kMaxWorkDepth = 10;
constexpr std::chrono::seconds kReplicaSilence{60};

Timeline::Subject replica_subject(const std::string& certname) { return {certname, "Galera::Replica", "replica"}; }

// Positions, gauges and the progress of work change all the time, while the member stays what it is.
boost::json::object without_position(boost::json::object seen) {
  seen.erase("seqno");
  seen.erase("gauges");
  seen.erase("work");
  return seen;
}

void check_plain(std::string_view field, const boost::json::object* seen, protocol::Fields& fields) {
  if (seen == nullptr) return;
  if (seen->size() > kMaxSeenFields)
    return fields.fail(field, "has more than " + std::to_string(kMaxSeenFields) + " fields");
  for (const auto& [name, value] : *seen) {
    const bool plain = !value.is_structured() && (!value.is_string() || value.get_string().size() <= kMaxSeenText);
    if (!plain)
      return fields.fail(field, "expected plain values of at most " + std::to_string(kMaxSeenText) + " bytes");
  }
}

void check_nested(std::string_view field, const boost::json::object& object, std::size_t bytes, int depth,
                  protocol::Fields& fields) {
  const std::string text = boost::json::serialize(object);
  if (const auto small = values::parse_json(text, bytes, depth); !small) fields.fail(field, small.error().message);
  if (text.find(R"("__ptype":)") != std::string::npos) fields.fail(field, "expected plain JSON, without '__ptype'");
}

// What the plan gets as `seen`: that field, with the entries of `details`, and with `gauges` and `work` under these
// names.
boost::json::object read_seen(protocol::Fields& fields) {
  const auto* seen = fields.object("seen");
  const auto* details = fields.object("details", false);
  const auto* gauges = fields.object("gauges", false);
  const auto* work = fields.object("work", false);
  check_plain("seen", seen, fields);
  check_plain("gauges", gauges, fields);
  if (details != nullptr) check_nested("details", *details, kMaxDetailBytes, kMaxDetailDepth, fields);
  if (work != nullptr) check_nested("work", *work, kMaxWorkBytes, kMaxWorkDepth, fields);
  if (seen == nullptr || fields.error()) return {};
  boost::json::object all = *seen;
  if (details != nullptr) all.insert(details->begin(), details->end());
  if (gauges != nullptr) all["gauges"] = *gauges;
  if (work != nullptr) all["work"] = *work;
  if (const auto value = values::from_json(all); !value) fields.fail("seen", value.error().message);
  return all;
}

bool same_field(std::string_view name, const boost::json::object& one, const boost::json::object& other) {
  const auto *mine = one.if_contains(name), *theirs = other.if_contains(name);
  return mine == nullptr || theirs == nullptr ? mine == theirs : *mine == *theirs;
}

// One machine may have several addresses, and containers may share a boot id.
bool is_same_machine(const Sighting& one, const Sighting& other) {
  return same_field("boot_id", one.seen, other.seen) &&
         (one.address == other.address || same_field("invocation", one.seen, other.seen));
}

// A machine that reports again after another one has not been replaced by it. Returns whether anything is new.
bool record_sighting(Conversation& member, Sighting next) {
  auto& last = member.sighting;
  if (last && !is_same_machine(*last, next)) {
    std::swap(last, member.other_sighting);
    next.has_rival = last && is_same_machine(*last, next) && next.heard <= last->heard + kWatcherSilence;
    if (!next.has_rival) last.reset();
  } else {
    next.has_rival = last && last->has_rival && next.heard <= member.other_sighting->heard + kWatcherSilence;
  }
  const bool same = last && without_position(last->seen) == without_position(next.seen);
  const bool is_new = !same || last->has_rival != next.has_rival || !same_field("gauges", last->seen, next.seen) ||
                      !same_field("work", last->seen, next.seen);
  if (same) next.since = last->since;
  last = std::move(next);
  return is_new;
}

}  // namespace

Result<Service::Watched> Service::watch(std::string_view peer, const values::ProcessIdentity& member,
                                        std::string_view body, Instant now, std::string_view address) {
  State& state = *state_;
  if (state.failure) return *state.failure;
  std::string title;
  const auto refuse = [&](const Error& error) {
    return state.refuse({std::string(peer), member.resource}, title, address, error);
  };
  if (peer != member.certname) {
    return refuse({"wrong_certname", "the certificate belongs to '" + std::string(peer) + "', but the path names '" +
                                         member.certname + "'"});
  }
  const auto json = protocol::read_body(body);
  if (!json) return refuse(json.error());
  const auto cluster = protocol::read_cluster(*json);
  if (!cluster) return refuse(cluster.error());
  title = *cluster;
  protocol::Fields fields(*json, "");
  Watched watched;
  watched.known = fields.optional_text("known");
  watched.wait =
      std::chrono::milliseconds(std::min<std::uint64_t>(fields.optional_number("wait_ms"), protocol::kMaxWait.count()));
  boost::json::object seen = read_seen(fields);
  if (fields.error()) return refuse(*fields.error());
  Process* process = state.served(title);
  const auto found = process == nullptr
                         ? state.conversations.end()
                         : state.conversations.find({process->declaration.resource, member.certname, member.resource});
  if (found == state.conversations.end() || !found->second.is_member()) {
    return refuse({"not_admitted", member.certname + " is not a member of cluster '" + title + "' here",
                   "It joins with its next agent run."});
  }
  now = state.advance(now);
  watched.key = found->first;
  if (record_sighting(found->second, {std::move(seen), now, now, std::string(address)})) process->view.ages.clear();
  state.watched = true;
  return watched;
}

void Service::record_blind_host(std::string_view title, const std::string& certname, Instant now) {
  constexpr std::size_t kMaxHosts = 256;
  Process* process = state_->served(title);
  if (process == nullptr) return;
  BlindHosts& hosts = process->blind_hosts;
  hosts[certname] = now;
  if (hosts.size() > kMaxHosts) hosts.erase(std::ranges::min_element(hosts, {}, &BlindHosts::value_type::second));
  process->view.ages.clear();
}

std::optional<Error> Service::record_replica(const std::string& title, const std::string& certname,
                                             std::string_view body, Instant now) {
  const auto json = protocol::read_body(body);
  if (!json) return json.error();
  protocol::Fields fields(*json, "");
  const std::string token = fields.optional_text("admission", protocol::kMaxAdmissionBytes);
  const auto* status = fields.object("status", false);
  check_plain("status", status, fields);
  if (status != nullptr) {
    check_nested("status", *status, kMaxDetailBytes, kMaxDetailDepth, fields);
    if (const auto value = values::from_json(*status); !value) fields.fail("status", value.error().message);
  }
  if (fields.error()) return *fields.error();
  if (const auto* admissions = state_->options.admissions) {
    const auto admission = admissions->verify(token);
    if (!admission) return admission.error();
    if (admission->certname != certname || admission->cluster != title + "/replicas") {
      return Error{"admission_refused", "the admission is not that of " + certname + " as a replica of this cluster"};
    }
  }
  Process* process = state_->served(title);
  if (process == nullptr) return Error{"unknown_cluster", "there is no cluster '" + title + "' here"};
  state_->update_replica(*process, certname, status, now);
  return std::nullopt;
}

std::optional<Error> Service::forget_replica(const std::string& title, const std::string& certname, Instant now) {
  Process* process = state_->served(title);
  if (process == nullptr) return Error{"unknown_cluster", "there is no cluster '" + title + "' here"};
  state_->update_replica(*process, certname, nullptr, now);
  return std::nullopt;
}

// The store has no table for replicas. A pinned entry of the timeline records that one exists.
void Service::State::update_replica(Process& process, const std::string& certname, const boost::json::object* status,
                                    Instant now) {
  if (status != nullptr) {
    process.replicas[certname] = {*status, now};
    process.timeline.pin(replica_subject(certname), "is a replica of the cluster", now);
  } else {
    process.replicas.erase(certname);
    process.timeline.unpin(replica_subject(certname), "is no longer a replica of the cluster", now);
  }
  if (process.timeline.staged()) tell(process);
  process.view.ages.clear();
}

boost::json::array Service::State::replica_reports(const Process& process, Instant now) {
  auto reports = process.replicas;
  for (const auto& [subject, _] : process.timeline.pinned()) {
    reports.try_emplace(subject.certname,
                        ReplicaReport{boost::json::object{{"state", "unknown"}, {"ready", false}}, process.woken});
  }
  boost::json::array all;
  for (auto& [certname, report] : reports) {
    report.status["name"] = certname;
    report.status["recent"] = now <= report.heard + kReplicaSilence;
    all.emplace_back(std::move(report.status));
  }
  return all;
}

}  // namespace plan::orchestrator
