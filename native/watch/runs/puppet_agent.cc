#include "watch/runs/puppet_agent.h"

#include <charconv>
#include <filesystem>

#include "base/files.h"
#include "protocol/exchange.h"

namespace plan::watch {
namespace {

std::string content(const std::string& path) { return read_file(path).value_or(""); }

bool is_puppet(const std::string& lock) {
  int pid = 0;
  std::from_chars(lock.data(), lock.data() + lock.size(), pid);
  return pid > 0 && content("/proc/" + std::to_string(pid) + "/cmdline").find("puppet") != std::string::npos;
}

}  // namespace

AgentState agent_state(const Agent& agent) {
  if (is_puppet(content(agent.run_lock))) return AgentState::running;
  std::error_code unknown;
  const bool enabled = std::filesystem::status(agent.disabled_lock, unknown).type() == std::filesystem::file_type::not_found;
  return enabled ? AgentState::idle : AgentState::disabled;
}

bool has_catalog(const Agent& agent) {
  std::error_code unknown;
  return agent.catalog.empty() || std::filesystem::exists(agent.catalog, unknown);
}

LastRun last_run(const Agent& agent) {
  const auto note = protocol::read_body(content(agent.last_run));
  if (!note || !note->is_object()) return {};
  const auto* noop = note->get_object().if_contains("noop");
  const auto* failed = note->get_object().if_contains("failed");
  LastRun read{.noop = noop != nullptr && *noop == true};
  if (failed != nullptr && failed->is_string()) read.failed_resource = std::string(failed->get_string());
  return read;
}

}  // namespace plan::watch
