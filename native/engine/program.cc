#include "engine/program.h"

#include <algorithm>

#include "engine/code.h"
#include "engine/compiler.h"

namespace plan::engine {

Program::Program() : data_(std::make_unique<Data>()) {}
Program::~Program() = default;

const PlanCode* Program::find(std::string_view plan) const {
  const auto found = data_->plans.find(check::lower_case(plan));
  if (found == data_->plans.end()) return nullptr;
  Data::Plan& one = found->second;
  const std::lock_guard lock(one.compiling);
  if (!one.code) one.code = compile_plan(*data_, *one.shape);
  return one.code.get();
}

std::vector<const PlanCode*> Program::compile_all() const {
  std::vector<const PlanCode*> all;
  for (const std::string_view name : data_->model->plan_names()) all.push_back(find(name));
  return all;
}

types::PlanLineagePtr Program::plan(std::string_view name) const {
  const check::Shape* shape = data_->model->shape(name);
  return shape ? shape->lineage : nullptr;
}

types::TypePtr Program::type(std::string_view notation) const {
  if (types::TypePtr named = data_->model->named_type(notation, nullptr)) return named;
  diagnostics::Sources sources;
  diagnostics::Diagnostics diagnostics;
  const SourceId id = sources.add("type", std::string(notation));
  const syntax::ParsedExpression parsed = syntax::parse_expression(id, sources, diagnostics);
  return parsed.expression ? data_->model->constant_type(*parsed.expression, nullptr) : nullptr;
}

const diagnostics::Sources& Program::sources() const { return *data_->sources; }
const std::string& Program::digest() const { return data_->digest; }

}  // namespace plan::engine
