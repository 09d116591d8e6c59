// The files of a data directory, the server's answers and its log, separated by form feeds.
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <sstream>

#include "base/assert.h"
#include "datadir/classify.h"
#include "datadir/gcache_file.h"
#include "datadir/position.h"
#include "fuzz/targets.h"
#include "unit/start_rule.h"
#include "unit/transfer_log.h"

namespace plan::fuzz {
namespace {

void parse_as_each(const std::string& text) {
  const datadir::Grastate state = datadir::parse_grastate(text);
  PLAN_ASSERT(state.uuid ? datadir::is_state_uuid(*state.uuid) : state.seqno == -1);
  PLAN_ASSERT(datadir::parse_grastate(datadir::changed_grastate(text, {.safe_to_bootstrap = false})).uuid ==
              state.uuid);
  const datadir::View view = datadir::parse_view(text);
  PLAN_ASSERT(view.is_complete() || !datadir::companions(view));
  PLAN_ASSERT(datadir::parse_position(datadir::recovered_position(text).value_or(text)).seqno >= -1);
  PLAN_ASSERT(!datadir::parse_frm_version(text) || text.size() >= 64);
  std::istringstream gcache(text);
  PLAN_ASSERT(datadir::end_of_crashed_gcache(gcache).value_or(1) > 0);
}

}  // namespace

void fuzz_datadir(std::string_view input) {
  constexpr std::array kFiles{datadir::kGrastate, datadir::kView,    datadir::kNewView,       datadir::kKeptView,
                              datadir::kReady,    datadir::kJoining, datadir::kNeedsTransfer, datadir::kIncarnation};
  const std::string text(input);
  std::vector<std::string> parts = absl::StrSplit(text, '\f');
  parts.resize(kFiles.size() + 3);
  std::ranges::for_each(parts, parse_as_each);

  unit::StartFacts facts;
  for (std::size_t i = 0; i < kFiles.size(); ++i) {
    if (!parts[i].empty()) facts.files.entries.emplace(kFiles[i], parts[i]);
  }
  const std::string& log = parts.back();
  facts.settings = unit::parse_help(parts[kFiles.size()]);
  facts.options = datadir::split_printed_defaults(parts[kFiles.size() + 1]);
  facts.has_datadir = true;
  facts.recovery = unit::Recovery{.position = datadir::recovered_position(log)};
  facts.local_tables.emplace();
  facts.watchers_answers = log;
  PLAN_ASSERT(datadir::gcache_file("/data", facts.options).is_absolute());
  const unit::Decision decision = unit::decide_start(facts);
  if (const auto* start = std::get_if<unit::Start>(&decision)) {
    PLAN_ASSERT(start->way != unit::Way::bootstrap && std::ranges::count(start->arguments, "--wsrep-new-cluster") == 0);
    const datadir::DataState data = datadir::classify(facts.files);
    const auto puts_aside = [](const unit::Step& step) { return step.repair == unit::Repair::put_view_aside; };
    PLAN_ASSERT(!data.has_galeras_view || data.view.is_complete() || std::ranges::any_of(start->steps, puts_aside));
    PLAN_ASSERT(!data.damaged);
  } else {
    PLAN_ASSERT(std::holds_alternative<unit::Refusal>(decision));
  }

  const auto failure = unit::find_transfer_failure(unit::since_last_start(log));
  PLAN_ASSERT(!failure || log.find(failure->error) != std::string::npos);
}

}  // namespace plan::fuzz
