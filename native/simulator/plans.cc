#include "simulator/plans.h"

#include <algorithm>
#include <filesystem>
#include <vector>

#include <boost/json/serialize.hpp>

#include "base/files.h"
#include "engine/bundle.h"

namespace plan::simulator {
namespace {

namespace fs = std::filesystem;

// Plans and types, as `galera::plan_bundle` would give them.
Result<std::vector<engine::SourceFile>> read_sources(const fs::path& module_directory) {
  std::vector<engine::SourceFile> files;
  for (const char* folder : {"plans", "types"}) {
    const fs::path directory = module_directory / folder;
    std::error_code failure;
    for (const auto& entry : fs::recursive_directory_iterator(directory, failure)) {
      const auto extension = entry.path().extension();
      if (extension != ".plan" && extension != ".pp") continue;
      const auto text = plan::read_file(entry.path());
      if (!text) return Error{"simulator.module", "cannot read " + entry.path().string()};
      files.push_back({"galera/" + entry.path().lexically_relative(module_directory).generic_string(), *text});
    }
    if (failure) return Error{"simulator.module", "cannot read " + directory.string() + ": " + failure.message()};
  }
  std::sort(files.begin(), files.end(), [](const auto& a, const auto& b) { return a.path < b.path; });
  return files;
}

Status change(std::vector<engine::SourceFile>& files, const Change& wanted) {
  const auto file = std::find_if(files.begin(), files.end(), [&](const auto& one) { return one.path == "galera/" + wanted.file; });
  const std::size_t at = file == files.end() ? std::string::npos : file->text.find(wanted.text);
  if (at == std::string::npos || file->text.find(wanted.text, at + 1) != std::string::npos) {
    return Error{"simulator.change", wanted.file + " does not have this exactly once: " + wanted.text};
  }
  file->text.replace(at, wanted.text.size(), wanted.instead);
  return Done{};
}

}  // namespace

Result<Plans> load_plans(const std::string& module_directory, const std::vector<Change>& changes) {
  auto files = read_sources(module_directory);
  if (!files) return files.error();
  for (const Change& one : changes) {
    if (const Status done = change(*files, one); !done) return done.error();
  }
  const auto write = [&files](const char* plan) { return engine::write_bundle({plan, "of-the-module", *files}); };
  Plans plans;
  plans.programs = std::make_shared<orchestrator::Programs>();
  auto host = plans.programs->compile(boost::json::serialize(write("galera::host")));
  if (!host) return host.error();
  plans.host = std::move(host).value();
  plans.cluster_bundle = write("galera::cluster");
  auto cluster = plans.programs->compile(boost::json::serialize(plans.cluster_bundle));
  if (!cluster) return cluster.error();
  plans.cluster = std::move(cluster).value();
  auto emergency = plans.programs->compile(boost::json::serialize(write("galera::emergency::command")));
  if (!emergency) return emergency.error();
  plans.emergency = std::move(emergency).value();
  return plans;
}

}  // namespace plan::simulator
