// A process can have two parameters, inputs or outputs of one name: an heir's `x`, and the `bank::x` that its parent
// does not offer. The code of each module means its own, also through references and in messages.
#pragma once

#include <string>
#include <string_view>

#include "engine/code.h"

namespace plan::engine {

// `bank::x` if the plan shows a member under that name; else, and for an unknown plan, `x`.
[[nodiscard]] std::string_view name_in(const PlanCode* plan, std::string_view name);

// Whether an heir in the model has a namesake of this parameter, input or output of `module`.
[[nodiscard]] bool has_namesake(const check::Model& model, std::string_view module, std::string_view name);

// `receiver.x`, which means `bank::x` if the receiver is a process.
[[nodiscard]] NodePtr qualified_member(Span span, NodePtr receiver, std::string name);

}  // namespace plan::engine
