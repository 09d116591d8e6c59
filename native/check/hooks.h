// The functions of a plan that the orchestrator calls by name.
#pragma once

#include <array>

namespace plan::check {

inline constexpr const char* kOverviewHook = "overview";
inline constexpr const char* kSummaryHook = "summarize_watchers";
inline constexpr const char* kVetoHook = "veto_operator_input";
inline constexpr const char* kCommentHook = "comment_on_operator_input";

inline constexpr std::array kHooks = {kOverviewHook, kSummaryHook, kVetoHook, kCommentHook};

}  // namespace plan::check
