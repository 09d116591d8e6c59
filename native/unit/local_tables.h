// Tables with rows in an engine that Galera does not replicate. Galera may choose a full state transfer at any start
// that joins a cluster, so they are saved before it, in an archive that transfers spare.
#pragma once

#include <cstdint>
#include <string>

#include "datadir/directory.h"
#include "unit/process.h"

namespace plan::unit {

struct LocalTables {
  // Relative to the data directory
  Words files;
  std::uintmax_t bytes = 0;
};

[[nodiscard]] LocalTables find_local_tables(const datadir::Directory& datadir);

// Replaces the archive. Returns the error, if it cannot.
[[nodiscard]] std::optional<std::string> save_local_tables(const datadir::Directory& datadir,
                                                           const LocalTables& tables);
void discard_saved_tables(const datadir::Directory& datadir);
// After a full transfer: the archive gets a name that the next start does not use, until an agent run keeps its tables.
void keep_saved_tables(const datadir::Directory& datadir);

}  // namespace plan::unit
