// What the walk learns about single places of the texts, for tools that show it. Noted only when asked for.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/span.h"
#include "syntax/ast.h"
#include "types/type.h"

namespace plan::check {

struct Shape;

struct Notes {
  struct Local {
    std::string name;
    types::TypePtr type;            // null when nothing is known of it
    Span declared;                  // where it is bound or set first
  };
  struct Use {
    Span span;                      // the variable, with its `$` where it has one
    Local local;
  };
  std::unordered_map<const syntax::Expr*, types::TypePtr> types;
  std::vector<Use> locals;          // every place that names one; of two notes of one place the later counts
  std::string_view unknown;         // the name of a variable that is not there: `in_reach` are the locals that are, at its place
  std::vector<Local> in_reach;
  std::set<std::pair<const Shape*, std::string_view>> calls;      // a plan, and the key of a function that its code calls
};

}  // namespace plan::check
