#include "watch/runs/run_conditions.h"

#include <chrono>
#include <fstream>
#include <utility>

#include "watch/system/disk_space.h"
#include "watch/system/port_probe.h"

namespace plan::watch {
namespace {

constexpr std::chrono::milliseconds kConnectTimeout{500};

// The file has the id of the run, the port, and the hosts.
std::set<std::string> newly_reached(const std::string& path, const std::set<std::string>& known) {
  std::ifstream file(path);
  std::string run;
  std::string port;
  file >> run >> port;
  std::set<std::string> reached;
  for (std::string host; file >> host;) {
    if (!known.contains(host) && probe_port(host, port, kConnectTimeout) != PortState::silent) reached.insert(host);
  }
  return reached;
}

}  // namespace

RunConditions::RunConditions(std::string unreachable_file) : unreachable_file_(std::move(unreachable_file)) {}

void RunConditions::observe(const Seen& seen) {
  const Answer& answer = seen.answer;
  if (!answer.directories.empty()) directories_ = answer.directories;
  component_ = answer.cluster_status == "non-Primary" ? std::to_string(answer.cluster_size.value_or(0)) : "";
}

void RunConditions::probe() {
  if (probing_.valid()) {
    if (probing_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
    reached_.merge(probing_.get());
  }
  probing_ = std::async(std::launch::async, newly_reached, unreachable_file_, reached_);
}

std::string RunConditions::fingerprint() const {
  std::string text;
  if (!component_.empty()) text += "; non-Primary component of " + component_;
  if (first_full(directories_)) text += "; full disk";
  for (const auto& host : reached_) text += "; reaches " + host;
  return text;
}

}  // namespace plan::watch
