#include "datadir/marks.h"

#include "datadir/classify.h"
#include "datadir/data_files.h"

namespace plan::datadir {

void change_grastate(const Directory& datadir, const GrastateChange& change) {
  const auto text = datadir.read(kGrastate);
  if (!text) return;
  const std::string changed = changed_grastate(*text, change);
  if (changed != *text) datadir.write(kGrastate, changed);
}

void require_full_transfer(const Directory& datadir, std::string_view reason) {
  datadir.write(kNeedsTransfer, std::string(reason) + "\n");
}

void note_interrupted_ddl(const Directory& datadir) {
  const DataState data = classify(read_data_files(datadir));
  if (data.interrupted_ddl && !data.transfer_reason) require_full_transfer(datadir, kAfterDdl);
}

void accept_view(const Directory& datadir) { datadir.write(kReady, classify(read_data_files(datadir)).view.id); }

void put_view_aside(const Directory& datadir) {
  if (parse_view(datadir.read(kNewView).value_or("")).is_complete()) datadir.rename(kNewView, kView);
  datadir.rename(kView, kKeptView);
}

}  // namespace plan::datadir
