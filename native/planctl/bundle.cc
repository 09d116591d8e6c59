// `planctl bundle`: a plan with all it needs, as a catalog carries it.
#include <iostream>
#include <memory>

#include <CLI/CLI.hpp>
#include <boost/json/serialize.hpp>

#include "check/model.h"
#include "functions/digests.h"
#include "planctl/needed.h"
#include "planctl/phases.h"
#include "planctl/sources.h"

namespace plan::planctl {

namespace {

struct Options {
  Paths paths;
  std::string plan;
  bool json = false;
};

int print_bundle(const Options& options) {
  int code = kFine;
  if (!compile_sources(options.paths, options.json, code)) return code;
  const Result<engine::Bundle> all = read_sources(options.paths);
  const Result<engine::Bundle> bundle = all ? bundle_of(all.value(), options.plan) : all;
  if (!bundle) {
    complain(bundle.error());
    return kUsage;
  }
  if (options.json) {
    std::cout << boost::json::serialize(engine::write_bundle(bundle.value())) << '\n';
    return kFine;
  }
  std::cout << "plan    " << bundle.value().plan << "\ndigest  " << bundle.value().digest << '\n';
  for (const engine::SourceFile& file : bundle.value().files) std::cout << "file    " << file.path << "  " << file.text.size() << " bytes\n";
  return kFine;
}

}  // namespace

Result<engine::Bundle> bundle_of(const engine::Bundle& all, const std::string& plan) {
  const NameIndex index(all);
  const std::optional<std::size_t> first = index.file_of(plan);
  if (!first) return Error{"planctl.plan", "the files contain no plan '" + plan + "'", {}};
  engine::Bundle bundle;
  bundle.plan = check::lower_case(plan.starts_with("::") ? plan.substr(2) : plan);
  std::string content;
  for (const std::size_t file : index.needed_by({*first})) {
    bundle.files.push_back(all.files[file]);
    content += all.files[file].path + '\0' + all.files[file].text + '\0';
  }
  bundle.digest = functions::sha256_hex(content);
  return bundle;
}

void add_bundle(CLI::App& app, int& code) {
  auto options = std::make_shared<Options>();
  CLI::App* command = app.add_subcommand("bundle", "Print a plan's bundle: the plan and the files it uses, as in a catalog");
  options->paths.add_to(*command);
  command->add_option("--plan", options->plan, "The plan")->required()->type_name("NAME");
  command->add_flag("--json", options->json, "Print the bundle itself instead of a list of its files");
  command->footer("The bundle contains the plan's file and every file that it refers to, directly or indirectly.\n\nExample:\n"
                  "  planctl bundle plans types --plan galera::host --json | planctl check --bundle -\n\n"
                  "Exit codes: 0 success, 1 errors in the plans, 2 wrong usage.");
  command->callback([options, &code] { code = print_bundle(*options); });
}

}  // namespace plan::planctl
