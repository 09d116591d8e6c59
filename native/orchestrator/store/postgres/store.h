// The Store of the orchestrator that has acquired the lease (database.h).
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "orchestrator/store/postgres/database.h"

namespace plan::orchestrator::postgres {

// The database's count of commits after the last one that a store has made. Another thread reads it.
using CommitCount = std::atomic<std::uint64_t>;

// load() and commit() fail with store.epoch once `term` is no longer the writer. backup() writes its file beside
// `local_path`.
[[nodiscard]] std::unique_ptr<Store> make_store(Database database, std::string term, std::string local_path,
                                                std::shared_ptr<CommitCount> count = nullptr);

}  // namespace plan::orchestrator::postgres
