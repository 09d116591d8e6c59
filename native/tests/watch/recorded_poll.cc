#include "recorded_poll.h"

#include <fstream>

#include <boost/json/parse.hpp>
#include <boost/json/value_from.hpp>
#include <boost/json/value_to.hpp>

namespace plan::watch {
namespace {

namespace json = boost::json;
using std::chrono::milliseconds;

template <class T>
json::value or_null(const std::optional<T>& value) {
  return value ? json::value_from(*value) : json::value();
}

template <class T>
std::optional<T> optional_in(const json::value& value) {
  return value.is_null() ? std::nullopt : std::optional(json::value_to<T>(value));
}

json::value write_survey(const LockSurvey& survey) {
  json::array all{survey.desyncs, survey.flushes};
  for (const PrivilegedSession& one : survey.sessions) {
    all.push_back(json::array{one.id, one.account, or_null(one.addresses), one.idle_for.count(), one.waits_for_lock});
  }
  return all;
}

LockSurvey read_survey(const json::array& all) {
  LockSurvey survey{all.at(0).as_int64(), all.at(1).as_int64()};
  for (std::size_t i = 2; i < all.size(); ++i) {
    const json::array& one = all[i].as_array();
    survey.sessions.push_back({one.at(0).as_int64(), json::value_to<std::string>(one.at(1)),
                               optional_in<std::set<std::string>>(one.at(2)), milliseconds(one.at(3).as_int64()),
                               one.at(4).as_bool()});
  }
  return survey;
}

Answer read_answer(const json::object& all) {
  if (!all.at("answers").as_bool()) return {.sql = Sql::silent};
  const json::array& queues = all.at("queues").as_array();
  Answer answer{.sql = Sql::ok,
                .cluster_status = optional_in<std::string>(all.at("status")),
                .local_state = optional_in<std::string>(all.at("state")),
                .cluster_size = optional_in<std::int64_t>(all.at("size")),
                .seqno = optional_in<std::int64_t>(all.at("seqno")),
                .read_only = false};
  answer.counters.recv_queue = queues.at(0).as_int64();
  answer.counters.send_queue = queues.at(1).as_int64();
  answer.counters.waiting_sessions = queues.at(2).as_int64();
  answer.view = optional_in<std::int64_t>(all.at("view"));
  answer.cluster_weight = optional_in<std::int64_t>(all.at("weight"));
  answer.suspect_timeout = milliseconds(all.at("suspect_ms").as_int64());
  return answer;
}

RecordedPoll read_poll(const json::object& all) {
  RecordedPoll poll{.time = milliseconds(all.at("ms").as_int64()),
                    .in_trouble = all.at("trouble").as_bool(),
                    .answer = read_answer(all),
                    .connected = all.at("connected").as_bool(),
                    .ran = all.at("ran").as_bool(),
                    .replied = all.at("replied").as_bool(),
                    .waits = json::value_to<DiskWaits>(all.at("waits")),
                    .links = {},
                    .survey = {}};
  for (const auto& silence : all.at("links").as_array()) poll.links.push_back({"", milliseconds(silence.as_int64())});
  if (all.at("locks").is_array()) poll.survey = read_survey(all.at("locks").as_array());
  return poll;
}

}  // namespace

json::object fields_of(const RecordedPoll& poll) {
  const Answer& answer = poll.answer;
  json::array links;
  for (const GaleraLink& link : poll.links) links.push_back(link.silent_for.count());
  json::object all{{"ms", poll.time.count()},
                   {"trouble", poll.in_trouble},
                   {"answers", answer.sql == Sql::ok},
                   {"connected", poll.connected},
                   {"ran", poll.ran},
                   {"replied", poll.replied},
                   {"waits", json::value_from(poll.waits)},
                   {"links", links},
                   {"locks", poll.survey ? write_survey(*poll.survey) : json::value()}};
  if (answer.sql != Sql::ok) return all;
  const Counters& counters = answer.counters;
  all.insert({{"status", or_null(answer.cluster_status)},
              {"state", or_null(answer.local_state)},
              {"size", or_null(answer.cluster_size)},
              {"view", or_null(answer.view)},
              {"weight", or_null(answer.cluster_weight)},
              {"suspect_ms", answer.suspect_timeout.value_or(milliseconds(0)).count()},
              {"seqno", or_null(answer.seqno)},
              {"queues", json::array{counters.recv_queue, counters.send_queue, counters.waiting_sessions}}});
  return all;
}

std::vector<RecordedPoll> read_recording(const std::string& path) {
  std::vector<RecordedPoll> polls;
  json::object all;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) {
    const json::value changes = json::parse(line);
    for (const auto& field : changes.as_object()) all[field.key()] = field.value();
    polls.push_back(read_poll(all));
  }
  return polls;
}

}  // namespace plan::watch
