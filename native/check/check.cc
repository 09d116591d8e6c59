#include "check/check.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "check/checker.h"
#include "check/competition.h"
#include "check/flow.h"
#include "check/lost_overrides.h"
#include "check/misspellings.h"

namespace plan::check {

Members check(const Model& model, diagnostics::Diagnostics& diagnostics, Notes* notes, const ResourceTypes* resource_types) {
  for (const syntax::ParsedFile& file : model.files()) {
    for (const syntax::TypeAlias* alias : file.aliases) check_alias(model, nullptr, *alias->type, diagnostics);
  }
  Facts facts;
  facts.notes = notes;
  facts.resource_types = resource_types;
  Known known;
  for (const auto& shape : model.shapes()) PlanChecker(model, *shape, facts, known, diagnostics).run();
  const SourceId prelude = model.files().front().source;
  for (const auto& shape : model.shapes()) {
    if (shape->decl->span.source == prelude) continue;
    check_flow(model, facts, *shape, diagnostics);
    check_competition(model, *shape, diagnostics);
  }
  return std::move(facts.members);
}

bool Findings::has_errors() const {
  return std::any_of(diagnostics.begin(), diagnostics.end(), [](const diagnostics::Diagnostic& one) {
    return diagnostics::severity(one.code) == diagnostics::Severity::error;
  });
}

namespace {

// Catalogs find a plan by the name of its file. Of a file that could not be read this is not told.
void look_for(const std::string& plan, const syntax::ParsedFile& file, diagnostics::Diagnostics& diagnostics) {
  const auto is_it = [&](const syntax::PlanDecl* decl) { return lower_case(decl->name.text) == plan; };
  if (!file.unread.empty() || std::any_of(file.plans.begin(), file.plans.end(), is_it)) return;
  const Span at = file.plans.empty() ? Span{file.source, 0, 0} : file.plans.front()->name.span;
  diagnostics.report(diagnostics::Code::misplaced_plan, at, "this file's name requires it to declare plan '" + plan + "', and it does not",
                     "a catalog looks for each plan in the file of its name: rename the plan or the file");
}

void learn(std::vector<Text> texts, Study& study) {
  Findings& findings = study.findings;
  findings.sources = std::make_shared<diagnostics::Sources>();
  diagnostics::Diagnostics found;
  std::vector<bool> judged;      // by SourceId
  ResourceTypes resource_types;
  texts.insert(texts.begin(), {std::string(kPreludePath), std::string(prelude()), false});
  for (Text& text : texts) {
    if (ResourceTypes::are_in(text.path)) {
      resource_types.read(text.path, text.text);
      text.text.clear();
    }
    const SourceId id = findings.sources->add(std::move(text.path), std::move(text.text));
    judged.push_back(text.judged);
    diagnostics::Diagnostics in_file;      // of one file, so that another's mistakes do not crowd them out
    study.files.push_back(syntax::parse_file(id, *findings.sources, in_file));
    if (!text.judged) continue;
    for (const diagnostics::Diagnostic& one : in_file.all()) found.report(one.code, one.span, one.message, one.help);
    if (!text.plan.empty()) look_for(text.plan, study.files.back(), found);
  }
  study.model = std::make_unique<const Model>(study.files, study.aliases, found);
  const Model& model = *study.model;
  const Members members = check(model, found, &study.notes, &resource_types);
  check_misspellings(model, *findings.sources, members, study.notes, found);
  check_lost_overrides(model, study.notes, found);
  for (const auto& shape : model.shapes()) findings.plans.push_back(shape->lineage->name);
  for (diagnostics::Diagnostic& one : found.sorted()) {
    if (judged[one.span.source]) findings.diagnostics.push_back(std::move(one));
  }
}

}  // namespace

Findings check_texts(std::vector<Text> texts) {
  Study all;
  learn(std::move(texts), all);
  return std::move(all.findings);
}

std::unique_ptr<const Study> study_texts(std::vector<Text> texts, std::string_view unknown) {
  auto all = std::make_unique<Study>();
  all->notes.unknown = unknown;
  learn(std::move(texts), *all);
  return all;
}

}  // namespace plan::check
