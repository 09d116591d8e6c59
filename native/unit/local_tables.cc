#include "unit/local_tables.h"

#include <absl/strings/str_join.h>
#include <absl/time/time.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <set>

#include "datadir/data_files.h"
#include "datadir/lines.h"

namespace plan::unit {
namespace {

constexpr std::string_view kArchive = "galera-local-tables.log";

// The names of tables are encoded, so a dot begins the extension, and # the name of a partition.
std::filesystem::path table_of(const std::filesystem::path& file) {
  const std::string name = file.filename();
  return file.parent_path() / name.substr(0, name.find_first_of(".#"));
}

bool has_local_rows(const std::filesystem::directory_entry& file) {
  constexpr std::uintmax_t kEmptyAriaBytes = 8192;
  const auto extension = file.path().extension();
  if (extension != ".MYD" && extension != ".CSV" && extension != ".ARZ" && extension != ".MAD") return false;
  return !file.is_symlink() && file.is_regular_file() && file.file_size() > (extension == ".MAD" ? kEmptyAriaBytes : 0);
}

}  // namespace

LocalTables find_local_tables(const datadir::Directory& datadir) {
  std::set<std::filesystem::path> with_rows;
  datadir::find_user_file(datadir, [&](const auto& file) {
    if (has_local_rows(file)) with_rows.insert(table_of(file.path()));
    return false;
  });
  LocalTables tables;
  if (with_rows.empty()) return tables;
  datadir::find_user_file(datadir, [&](const auto& file) {
    if (!with_rows.contains(table_of(file.path()))) return false;
    tables.files.push_back("." / file.path().parent_path().filename() / file.path().filename());
    if (!file.is_symlink() && file.is_regular_file()) tables.bytes += file.file_size();
    return false;
  });
  std::ranges::sort(tables.files);
  return tables;
}

std::optional<std::string> save_local_tables(const datadir::Directory& datadir, const LocalTables& tables) {
  const Finished tar = run({"tar", "--create", "--file=" + std::string(kArchive), "--files-from=-"},
                           {.directory = datadir.path(), .input = absl::StrJoin(tables.files, "\n") + "\n"});
  if (tar.ok() && ::fdatasync(datadir.open(kArchive).get()) == 0) return std::nullopt;
  std::string error = tar.ok() ? datadir::FileError("sync", kArchive).what() : datadir::lines_of(tar.output).front();
  discard_saved_tables(datadir);
  return error;
}

void discard_saved_tables(const datadir::Directory& datadir) { datadir.remove(kArchive); }

void keep_saved_tables(const datadir::Directory& datadir) {
  datadir.rename(kArchive, absl::FormatTime("galera-local-tables-%Y%m%dT%H%M%SZ.log",
                                            absl::FromTimeT(std::time(nullptr)), absl::UTCTimeZone()));
}

}  // namespace plan::unit
