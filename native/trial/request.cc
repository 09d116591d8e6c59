#include "trial/request.h"

#include <algorithm>
#include <string_view>

#include "engine/program.h"
#include "values/json.h"

namespace plan::trial {

namespace {

const Answer* answer_for(const std::vector<Answer>& answers, const values::ResourceObject& resource) {
  const std::string reference = resource.reference();
  const Answer* of_type = nullptr;
  for (const Answer& one : answers) {
    if (one.resource == reference) return &one;
    if (one.resource == resource.type) of_type = &one;
  }
  return of_type;
}

// With the values of "$run" and "$resource.NAME", which a test cannot know.
boost::json::value filled_in(boost::json::value data, const values::ResourceObject& resource,
                             const std::string& run_id) {
  constexpr std::string_view kAttribute = "$resource.";
  if (boost::json::array* items = data.if_array()) {
    for (boost::json::value& item : *items) item = filled_in(std::move(item), resource, run_id);
  } else if (boost::json::object* entries = data.if_object()) {
    for (auto& entry : *entries) entry.value() = filled_in(std::move(entry.value()), resource, run_id);
  } else if (const boost::json::string* text = data.if_string()) {
    if (*text == "$run") return boost::json::string(run_id);
    if (!text->starts_with(kAttribute)) return data;
    const std::string_view name = text->subview(kAttribute.size());
    if (name == "title") return boost::json::string(resource.title);
    const values::Value* attribute = resource.parameters.as_hash().find(name);
    return attribute ? values::to_json(*attribute) : boost::json::value();
  }
  return data;
}

}  // namespace

std::optional<Request> Request::of(engine::Batch batch, std::initializer_list<const std::vector<Answer>*> lists) {
  Request request;
  for (const values::Value& resource : batch.resources) {
    const Answer* answer = nullptr;
    for (const std::vector<Answer>* list : lists) {
      if (answer == nullptr && list != nullptr) answer = answer_for(*list, resource.as_resource());
    }
    if (answer == nullptr) return std::nullopt;
    request.answers_[resource.as_resource().reference()] = answer;
  }
  request.batch_ = std::move(batch);
  return request;
}

std::size_t Request::combinations() const {
  std::size_t count = 1;
  for (const auto& entry : answers_) count = std::min(count * entry.second->outcomes.size(), kMaxCombinations + 1);
  return count;
}

const std::pair<const std::string, const Answer*>* Request::undecided() const {
  for (const auto& entry : answers_) {
    if (entry.second->outcomes.size() > 1) return &entry;
  }
  return nullptr;
}

std::map<std::string, const Outcome*> Request::outcomes(std::size_t combination) const {
  std::map<std::string, const Outcome*> chosen;
  for (const auto& [reference, answer] : answers_) {
    chosen[reference] = &answer->outcomes[combination % answer->outcomes.size()];
    combination /= answer->outcomes.size();
  }
  return chosen;
}

engine::BatchSynced Request::synced(std::size_t combination, const std::string& run_id,
                                    const engine::Program& program) const {
  const std::map<std::string, const Outcome*> chosen = outcomes(combination);
  engine::BatchSynced synced{batch_.id, {}};
  for (const values::Value& resource : batch_.resources) {
    const std::string reference = resource.as_resource().reference();
    const Outcome& outcome = *chosen.at(reference);
    const Result<values::Value> data =
        values::from_json(filled_in(outcome.data, resource.as_resource(), run_id), &program);
    synced.results.push_back({reference, outcome.changed, outcome.failed, outcome.skipped, outcome.noop,
                              outcome.messages, data ? *data : values::Value::undef()});
  }
  return synced;
}

boost::json::object Request::written(std::size_t combination) const {
  boost::json::object results;
  for (const auto& [reference, outcome] : outcomes(combination)) results[reference] = outcome->written;
  return results;
}

}  // namespace plan::trial
