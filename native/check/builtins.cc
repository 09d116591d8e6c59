#include "check/builtins.h"

namespace plan::check {

using types::TypeKind;
using types::TypePtr;

namespace {

TypePtr event_type() {
  return types::struct_({{"message", types::string(), false},
                         {"data", types::make(TypeKind::any), true},
                         {"resource", types::string(), false},
                         {"time", types::make(TypeKind::timestamp), false}});
}

TypePtr synced_type() {
  const TypePtr boolean = types::make(TypeKind::boolean);
  return types::struct_({{"ref", types::string(), false},
                         {"changed", boolean, false},
                         {"failed", boolean, false},
                         {"skipped", boolean, false},
                         {"noop", boolean, false},
                         {"messages", types::array(types::string()), false},
                         {"data", types::make(TypeKind::any), true}});
}

TypePtr catalog_done_type() {
  const TypePtr references = types::array(types::string());
  return types::struct_({{"changed", references, false},
                         {"failed", references, false},
                         {"skipped", references, false},
                         {"run", types::string(), false}});
}

TypePtr failure_type() {
  const TypePtr token = types::struct_({{"queue", types::string(), false}, {"value", types::make(TypeKind::any), true}});
  return types::struct_({{"action", types::string(), false},
                         {"message", types::string(), false},
                         {"place", types::string(), false},
                         {"tokens", types::array(token), false}});
}

TypePtr clock_type() {
  const TypePtr number = types::integer();
  return types::struct_({{"date", types::string(), false}, {"time", types::string(), false}, {"weekday", types::string(), false},
                         {"year", number, false}, {"month", number, false}, {"day", number, false}, {"hour", number, false},
                         {"minute", number, false}, {"timestamp", types::make(TypeKind::timestamp), false},
                         {"skipped", types::optional(types::make(TypeKind::boolean)), true}});
}

}  // namespace

const TypePtr& ended_type() {
  static const TypePtr type =
      types::struct_({{"failed", types::make(TypeKind::boolean), false}, {"value", types::make(TypeKind::any), true}});
  return type;
}

const std::vector<BuiltinType>& builtin_types() {
  static const std::vector<BuiltinType> types = {
      {"Plan::CatalogDone", catalog_done_type()}, {"Plan::Clock", clock_type()},   {"Plan::Ended", ended_type()},
      {"Plan::Event", event_type()},              {"Plan::Failure", failure_type()}, {"Plan::Synced", synced_type()}};
  return types;
}

TypePtr builtin_type(std::string_view name) {
  for (const BuiltinType& one : builtin_types()) {
    if (one.name == name) return one.type;
  }
  return nullptr;
}

const std::vector<BuiltinQueue>& builtin_queues() {
  static const std::vector<BuiltinQueue> queues = [] {
    const TypePtr any = types::make(TypeKind::any);
    return std::vector<BuiltinQueue>{
        {"start", any, false},       {"end", any, false},    {"fail", any, false},
        {"drain", any, false},       {"events", event_type(), false}, {"resources_to_sync", any, false},
        {"synced", synced_type(), false}, {"leaving", any, true},  {"main::catalog_done", catalog_done_type(), true},
        {"failures", failure_type(), false, true}, {"clock", clock_type(), true, true}};
  }();
  return queues;
}

}  // namespace plan::check
