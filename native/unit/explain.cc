#include "unit/explain.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>

#include "unit/environment.h"
#include "unit/failed_transfers.h"
#include "unit/fit.h"
#include "unit/repairs.h"
#include "unit/start.h"

namespace plan::unit {
namespace {

// Stands for the result of a recovery
constexpr std::string_view kPlaceholder = "UUID:0";

const char* text_of(Way way) {
  switch (way) {
    case Way::bootstrap: return "bootstrap the cluster";
    case Way::join: return "join the cluster with its own data";
    case Way::join_by_full_transfer: return "join the cluster by a full state transfer";
    case Way::outside_a_cluster: return "run by itself";
  }
  return "";
}

// An operator may have put secrets into the unit's own arguments, and into the provider's options.
std::string added_arguments(const StartFacts& facts, const Start& start) {
  Words added;
  for (const std::string& argument : start.arguments) {
    if (std::ranges::count(facts.arguments, argument) == 0) added.push_back(argument.substr(0, argument.find(';')));
  }
  return absl::StrReplaceAll(absl::StrJoin(added, " "), {{std::string(kPlaceholder), "UUID:SEQNO"}});
}

}  // namespace

bool explain_start(const Words& arguments, std::ostream& out) {
  StartFacts facts = read_start_facts(arguments);
  // What the server's account cannot read refuses a start.
  become_owner_of(datadir::Directory(facts.datadir));
  facts = read_start_facts(arguments);
  Words actions;
  if (facts.has_datadir) actions = describe_leftovers(datadir::Directory(facts.datadir), facts.options, facts.files);
  if (const auto wait = wait_before_next_transfer(); !facts.token && wait.count() > 0) {
    actions.push_back("wait " + std::to_string(wait.count()) + " s, because state transfers have failed");
  }
  const auto decision = reach_decision(facts, [&](const Words&) {
    actions.emplace_back("recover the position from InnoDB, and not start if that fails");
    facts.recovery = Recovery{.position = std::string(kPlaceholder)};
  });
  if (const auto* refusal = std::get_if<Refusal>(&decision)) {
    if (!facts.settings.is_accepted()) out << facts.settings.errors;
    out << "A start would be refused: " << refusal->message << '\n';
    return false;
  }
  const auto& start = std::get<Start>(decision);
  for (const Step& step : start.steps) actions.push_back(describe(step, facts));
  out << "The server would " << text_of(start.way) << ", because " << start.reason << ".\n";
  out << "Before that, the start would:\n";
  for (const std::string& action : actions) out << "  - " << action << '\n';
  out << "It would add these arguments: " << added_arguments(facts, start) << '\n';
  for (const std::string& notice : start.notices) out << "It would log: " << notice << '\n';
  return true;
}

}  // namespace plan::unit
