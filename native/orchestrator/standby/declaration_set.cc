#include "orchestrator/standby/declaration_set.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include <boost/json/serialize.hpp>

#include "functions/digests.h"
#include "values/json.h"

namespace plan::orchestrator {

namespace {

namespace fs = std::filesystem;
namespace json = boost::json;

constexpr std::size_t kMaxDocumentBytes = std::size_t{1} << 30U;

// Not later than now: a file from the future would keep the other hosts' changes out.
std::uint64_t last_change(const std::string& directory) {
  std::error_code failed;  // a file that has just been removed has the earliest time
  auto newest = fs::last_write_time(directory, failed);
  for (const auto& entry : fs::directory_iterator(directory, failed)) {
    newest = std::max(newest, entry.last_write_time(failed));
  }
  if (newest == fs::file_time_type::min()) return 0;
  const auto time = std::chrono::file_clock::to_sys(std::min(newest, std::chrono::file_clock::now()));
  const auto microseconds = std::chrono::floor<std::chrono::microseconds>(time).time_since_epoch().count();
  return static_cast<std::uint64_t>(std::max<std::int64_t>(microseconds, 1));
}

const json::array* array_at(const json::value& document, std::string_view key) {
  const auto* found = document.is_object() ? document.get_object().if_contains(key) : nullptr;
  return found == nullptr ? nullptr : found->if_array();
}

// Most clusters have the same bundle of over 100 kB, so a declaration refers to it by its index.
DeclarationSet pack(const std::vector<Declaration>& declarations, std::uint64_t version, std::string host,
                    const std::string& kept = {}) {
  json::array bundles, clusters;
  for (const auto& one : declarations) {
    const auto index = std::find(bundles.begin(), bundles.end(), one.bundle) - bundles.begin();
    if (static_cast<std::size_t>(index) == bundles.size()) bundles.push_back(one.bundle);
    clusters.push_back(json::object{{"resource", one.resource},
                                    {"title", one.title},
                                    {"plan", one.plan},
                                    {"parameters", one.parameters},
                                    {"bundle", index}});
  }
  DeclarationSet set;
  set.version = version;
  json::object document{{"bundles", std::move(bundles)}, {"clusters", std::move(clusters)}};
  if (!kept.empty()) document["kept"] = kept;
  set.document = json::serialize(document);
  set.digest = functions::sha256_hex(set.document);
  set.host = std::move(host);
  return set;
}

}  // namespace

DeclarationSet pack_declarations(const std::vector<Declaration>& declarations, const std::string& directory,
                                 bool had_clusters, std::string host) {
  return pack(declarations, declarations.empty() && !had_clusters ? 0 : last_change(directory), std::move(host));
}

DeclarationSet keep_foreign_clusters(const DeclarationSet& own, const DeclarationSet& stored) {
  auto all = unpack_declarations(own);
  const auto previous = unpack_declarations(stored);
  if (!all || !previous) return own;  // this is how a damaged set is replaced
  std::string kept;
  for (const auto& one : *previous) {
    if (std::ranges::count(own.ever_declared, one.title) > 0) continue;
    if (std::ranges::count(*all, one.title, &Declaration::title) > 0) continue;
    kept += (kept.empty() ? "" : ", ") + one.title;
    all->push_back(one);
  }
  return kept.empty() ? own : pack(*all, own.version, own.host, kept);
}

std::string kept_titles(const DeclarationSet& set) {
  const auto document = values::parse_json(set.document, kMaxDocumentBytes, 8 * values::kMaxJsonDepth);
  const auto* kept = document && document->is_object() ? document->get_object().if_contains("kept") : nullptr;
  return kept != nullptr && kept->is_string() ? std::string(kept->get_string()) : "";
}

Result<std::vector<Declaration>> unpack_declarations(const DeclarationSet& set) {
  const std::string origin = "the declarations from " + set.host;
  const Error damaged{"store.damaged", origin + " in the store cannot be read",
                      "Touch the directory of declared clusters on an orchestrator's host, and reload the daemon."};
  const auto document = values::parse_json(set.document, kMaxDocumentBytes, 8 * values::kMaxJsonDepth);
  if (!document) return damaged;
  const auto* bundles = array_at(*document, "bundles");
  const auto* clusters = array_at(*document, "clusters");
  if (bundles == nullptr || clusters == nullptr) return damaged;
  std::vector<Declaration> declarations;
  for (json::value cluster : *clusters) {
    auto* bundle = cluster.is_object() ? cluster.get_object().if_contains("bundle") : nullptr;
    if (bundle == nullptr || !bundle->is_int64()) return damaged;
    const auto index = static_cast<std::size_t>(bundle->get_int64());
    if (index >= bundles->size()) return damaged;
    *bundle = (*bundles)[index];
    auto declaration = read_declaration(cluster, origin);
    if (!declaration) return damaged;
    declarations.push_back(std::move(declaration).value());
  }
  return declarations;
}

}  // namespace plan::orchestrator
