// A plan can consult an heir's namesake of a final function `f`: where it calls its private function `f_of_heir`, the
// heir's `f` is called if there is one that takes the same arguments. The plan decides what the result may change.
#pragma once

#include "check/model.h"

namespace plan::check {

// By their names and the number of their parameters.
[[nodiscard]] bool stands_in_for(const Shape& shape, const Shape::MemberOf& stand_in, const Shape::MemberOf& function);

// The key of the function that a call of `called` runs in a process of `shape`.
[[nodiscard]] std::string_view called_key(const Model& model, const Shape& shape, const Shape::MemberOf& called);

}  // namespace plan::check
