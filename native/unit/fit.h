// Makes the data directory fit for a start, before anything else reads the data.
#pragma once

#include "datadir/data_files.h"
#include "datadir/directory.h"
#include "datadir/options.h"
#include "unit/process.h"

namespace plan::unit {

// Removes what an interrupted server left unfinished, and initialises a directory without data if the server could not
// start on it. `arguments`: those of the server, of which only the choice of option files counts.
void fit_datadir(const Words& arguments);

// What fit_datadir() would remove or rename, for an operator. Changes `files` as that would.
[[nodiscard]] Words describe_leftovers(const datadir::Directory& datadir, const datadir::Options& options,
                                       datadir::DataFiles& files);

}  // namespace plan::unit
