// Each host has its own files of declared clusters, and their agents run at different times. The store keeps the newest
// set, and the active orchestrator serves that one.
#pragma once

#include <string>
#include <vector>

#include "orchestrator/service.h"
#include "orchestrator/store/postgres/database.h"

namespace plan::orchestrator {

using postgres::DeclarationSet;

// The version is the last change of `directory` or a file in it, in microseconds since 1970. A set without clusters has
// version 0 unless it `had_clusters`: a new host whose manifest declares none must not remove those of the others.
[[nodiscard]] DeclarationSet pack_declarations(const std::vector<Declaration>& declarations,
                                               const std::string& directory, bool had_clusters, std::string host);
// `own`, with the clusters of `stored` that its host has never declared: only a host that had a cluster removes it.
[[nodiscard]] DeclarationSet keep_foreign_clusters(const DeclarationSet& own, const DeclarationSet& stored);
// The titles of those clusters, separated by commas.
[[nodiscard]] std::string kept_titles(const DeclarationSet& set);
// Error store.damaged.
[[nodiscard]] Result<std::vector<Declaration>> unpack_declarations(const DeclarationSet& set);

}  // namespace plan::orchestrator
