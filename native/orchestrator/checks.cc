#include "orchestrator/checks.h"

#include <set>
#include <string>
#include <string_view>

#include <boost/json/value.hpp>

namespace plan::orchestrator {
namespace {

std::string string_or(const boost::json::object& object, std::string_view key, std::string_view otherwise) {
  const auto* value = object.if_contains(key);
  if (value == nullptr || !value->is_string()) return std::string(otherwise);
  return {value->get_string().data(), value->get_string().size()};
}

void drop_absent_causes(boost::json::object& overview) {
  std::set<std::string> causes;
  for (const char* list : {"problems", "waits"}) {
    for (const auto& entry : overview.at(list).as_array()) causes.emplace(entry.at("code").as_string());
  }
  for (const char* list : {"problems", "waits"}) {
    for (auto& entry : overview.at(list).as_array()) {
      if (!causes.contains(string_or(entry.as_object(), "cause", ""))) entry.as_object()["cause"] = nullptr;
    }
  }
}

}  // namespace

void classify_entries(boost::json::object& overview, const boost::json::object& answer) {
  const auto* given = answer.if_contains("checks");
  const boost::json::object table =
      given != nullptr && given->is_object() ? given->get_object() : boost::json::object();
  for (auto& wait : overview.at("waits").as_array()) {
    wait.as_object()["code"] = "blocked";
    wait.as_object()["severity"] = "critical";
    wait.as_object()["cause"] = string_or(answer, "cause_of_waits", "");
  }
  for (const char* list : {"problems", "notices", "accepted"}) {
    for (auto& entry : overview.at(list).as_array()) {
      auto& fields = entry.as_object();
      const std::string code = string_or(fields, "code", "other");
      const std::string severity = string_or(fields, "severity", string_or(table, code, "info"));
      fields["code"] = code;
      fields["severity"] = severity;
    }
  }
  drop_absent_causes(overview);
  const auto* acceptances = answer.if_contains("acceptances");
  overview["acceptances"] = acceptances != nullptr && acceptances->is_array() ? *acceptances : boost::json::array();
  overview["checks"] = table;
}

}  // namespace plan::orchestrator
