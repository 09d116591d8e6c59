#include "watch/tables/table_store.h"

#include <fstream>
#include <functional>
#include <iomanip>
#include <sstream>
#include <system_error>

#include <unistd.h>

#include "base/files.h"

namespace plan::watch {
namespace {

constexpr int kRecordFormat = 1;

bool is_present(const std::filesystem::path& path) { return ::access(path.c_str(), F_OK) == 0; }

Status write_in_folder(const std::filesystem::path& path, const std::string& text) {
  std::error_code failed;
  std::filesystem::create_directory(path.parent_path(), failed);
  if (failed) return Error{"tables", "cannot create " + path.parent_path().string() + ": " + failed.message()};
  return write_atomically(path, text);
}

// A file that ends in .new is being written, or was when the watcher ended.
bool has_marks(const std::filesystem::path& folder) {
  std::error_code missing;
  for (std::filesystem::directory_iterator file(folder, missing), end; file != end; file.increment(missing)) {
    if (file->path().extension() != ".new") return true;
  }
  return false;
}

}  // namespace

TableRecords TableStore::read(const std::string& schema) const {
  std::ifstream file(directory_ / "tables" / schema);
  TableRecords records;
  int format = 0;
  if (!(file >> format) || format != kRecordFormat) return records;
  std::string table;
  FileTime::rep changed = 0;
  TableRecord record;
  TableShape& shape = record.shape;
  while (file >> std::quoted(table) >> changed >> record.release >> record.tablespace >> std::quoted(shape.engine) >>
         shape.definition >> shape.column_names >> shape.computed_names >> shape.computed_count >>
         shape.has_primary_key >> std::quoted(record.name) >> record.had_rows) {
    record.changed = FileTime(changed);
    records.emplace_hint(records.end(), table, record);
  }
  return records;
}

Status TableStore::write(const std::string& schema, const TableRecords& records) const {
  std::ostringstream text;
  text << kRecordFormat << '\n';
  for (const auto& [table, record] : records) {
    const TableShape& shape = record.shape;
    text << std::quoted(table) << ' ' << record.changed.count() << ' ' << record.release << ' ' << record.tablespace
         << ' ' << std::quoted(shape.engine) << ' ' << shape.definition << ' ' << shape.column_names << ' '
         << shape.computed_names << ' ' << shape.computed_count << ' ' << shape.has_primary_key << ' '
         << std::quoted(record.name) << ' ' << record.had_rows << '\n';
  }
  return write_in_folder(directory_ / "tables" / schema, std::move(text).str());
}

Status TableStore::keep_only(const std::map<std::string, FileTime>& schemas) const {
  const auto folder = directory_ / "tables";
  if (!is_present(folder)) return Done{};
  std::error_code failed;
  for (std::filesystem::directory_iterator file(folder, failed), end; !failed && file != end;) {
    if (!schemas.contains(file->path().filename())) std::filesystem::remove(file->path(), failed);
    if (!failed) file.increment(failed);
  }
  if (failed) return Error{"tables", "cannot clean up " + folder.string() + ": " + failed.message()};
  return Done{};
}

bool TableStore::is_complete() const { return is_present(directory_ / "tables-surveyed"); }

Status TableStore::note_complete() const { return write_atomically(directory_ / "tables-surveyed", ""); }

// The two names together may be too long for a file.
std::filesystem::path TableStore::path_of(const std::string& schema, const std::string& table, Mark mark) const {
  const std::string id = std::to_string(std::hash<std::string>()(schema + "/" + table));
  return directory_ / (mark == Mark::unverified ? "unverified" : "changed") /
         (id + (mark == Mark::changed ? ".definition" : ".rows"));
}

Status TableStore::mark(const std::string& schema, const std::string& table, Mark mark, const std::string& key) const {
  return write_in_folder(path_of(schema, table, mark), key);
}

bool TableStore::is_unverified(const std::string& schema, const std::string& table) const {
  const auto path = path_of(schema, table, Mark::unverified);
  return is_present(path) || is_present(path.string() + ".claimed");
}

bool TableStore::has_unverified_tables() const { return has_marks(directory_ / "unverified"); }

bool TableStore::has_changed_tables() const { return has_marks(directory_ / "changed"); }

// A comparison may remove a mark at the same time. One that stays is tried again.
void TableStore::forget_changes_before(std::filesystem::file_time_type time) const {
  std::error_code gone;
  for (std::filesystem::directory_iterator file(directory_ / "changed", gone), end; file != end; file.increment(gone)) {
    if (file->last_write_time(gone) < time) std::filesystem::remove(file->path(), gone);
  }
}

}  // namespace plan::watch
