#include "check/consulted.h"

#include <algorithm>

#include "check/overlap.h"

namespace plan::check {

namespace {

constexpr std::string_view kSuffix = "_of_heir";

bool is_function(const Shape::MemberOf& one) { return one.member->kind == syntax::MemberKind::function; }

bool takes_the_same(const Model& model, const Shape::MemberOf& ours, const Shape::MemberOf& heirs) {
  const auto fits = [&](const syntax::Parameter& given, const syntax::Parameter& taken) {
    return given.type == nullptr || taken.type == nullptr ||
           overlap(model.constant_type(*given.type, ours.owner), model.constant_type(*taken.type, heirs.owner));
  };
  return std::ranges::equal(ours.member->function->parameters, heirs.member->function->parameters, fits);
}

}  // namespace

bool stands_in_for(const Shape& shape, const Shape::MemberOf& stand_in, const Shape::MemberOf& function) {
  if (!is_function(stand_in) || !is_function(function) || !stand_in.name.ends_with(kSuffix)) return false;
  const std::string_view name = stand_in.name.substr(0, stand_in.name.size() - kSuffix.size());
  const std::string_view module = stand_in.owner->module;
  const auto is_the_final_one = [&](const Shape::MemberOf& one) {
    return is_function(one) && one.is_final && one.name == name && one.origin->module == module;
  };
  return function.name == name && function.owner->module != module && function.owner->is_a(*stand_in.owner) &&
         std::ranges::any_of(shape.members, is_the_final_one) &&
         stand_in.member->function->parameters.size() == function.member->function->parameters.size();
}

std::string_view called_key(const Model& model, const Shape& shape, const Shape::MemberOf& called) {
  if (!called.name.ends_with(kSuffix)) return called.key;
  const auto found = std::find_if(shape.members.rbegin(), shape.members.rend(), [&](const Shape::MemberOf& one) {
    return stands_in_for(shape, called, one) && takes_the_same(model, called, one);
  });
  return found == shape.members.rend() ? called.key : found->key;
}

}  // namespace plan::check
