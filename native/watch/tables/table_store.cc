#include "watch/tables/table_store.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <functional>
#include <iomanip>
#include <iterator>
#include <set>
#include <sstream>
#include <system_error>

#include <unistd.h>

#include "base/files.h"

namespace plan::watch {
namespace {

constexpr int kRecordFormat = 2;
// An older difference is left to an operator, who may have made it on purpose.
constexpr std::chrono::hours kChangeMemory{1};
// The cluster may be paused, or wait for a member, before it repairs a table.
constexpr std::chrono::days kFilledMemory{1};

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

// The two names together may be too long for a file.
std::string id_of(const std::string& schema, const std::string& table) {
  return std::to_string(std::hash<std::string>()(schema + "/" + table));
}

// A comparison may remove a file at the same time. One that stays is tried again.
void remove_older(const std::filesystem::path& folder, std::filesystem::file_time_type time) {
  std::error_code gone;
  for (std::filesystem::directory_iterator file(folder, gone), end; file != end; file.increment(gone)) {
    if (file->last_write_time(gone) < time) std::filesystem::remove(file->path(), gone);
  }
}

// Format 1 has three other checksums in the place of `whole` and of the columns. Its epoch was only the release, so
// such a table is read again.
std::istream& read_shape(std::istream& file, int format, TableShape& shape) {
  constexpr std::size_t kMaxColumns = 4096;
  file >> std::quoted(shape.engine) >> shape.definition;
  std::size_t count = 0;
  if (format == 1) return file >> count >> count >> count >> shape.has_primary_key;
  file >> shape.whole >> shape.has_primary_key >> count;
  shape.columns.resize(std::min(count, kMaxColumns));
  for (std::int64_t& column : shape.columns) file >> column;
  return file;
}

}  // namespace

TableRecords TableStore::read(const std::string& schema) const {
  std::ifstream file(directory_ / "tables" / schema);
  TableRecords records;
  int format = 0;
  if (!(file >> format) || format > kRecordFormat) return records;
  std::string table;
  FileTime::rep changed = 0;
  TableRecord record;
  while (file >> std::quoted(table) >> changed >> record.epoch >> record.tablespace &&
         read_shape(file, format, record.shape) >> std::quoted(record.name) >> record.had_rows) {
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
    text << std::quoted(table) << ' ' << record.changed.count() << ' ' << record.epoch << ' ' << record.tablespace
         << ' ' << std::quoted(shape.engine) << ' ' << shape.definition << ' ' << shape.whole << ' '
         << shape.has_primary_key << ' ' << shape.columns.size() << ' ';
    for (const std::int64_t column : shape.columns) text << column << ' ';
    text << std::quoted(record.name) << ' ' << record.had_rows << '\n';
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

std::filesystem::path TableStore::path_of(const std::string& schema, const std::string& table, Mark mark) const {
  constexpr std::array kFolders{"unverified", "sampled", "changed", "changed"};
  return directory_ / kFolders.at(static_cast<std::size_t>(mark)) /
         (id_of(schema, table) + (mark == Mark::changed ? ".definition" : ".rows"));
}

Status TableStore::mark(const std::string& schema, const std::string& table, Mark mark, const std::string& key) const {
  return write_in_folder(path_of(schema, table, mark), key);
}

Status TableStore::promote(const std::filesystem::path& sampled) const {
  std::error_code failed;
  std::filesystem::create_directory(directory_ / "unverified", failed);
  if (!failed) std::filesystem::rename(sampled, directory_ / "unverified" / sampled.filename(), failed);
  if (failed) return Error{"tables", "cannot move " + sampled.string() + ": " + failed.message()};
  return Done{};
}

Status TableStore::end_sample(const std::string& schema, const std::string& table, bool is_confirmed) const {
  const auto path = path_of(schema, table, Mark::sampled);
  // A comparison removes the mark of a table that it has found different.
  if (!is_confirmed && is_present(path)) return promote(path);
  std::error_code failed;
  std::filesystem::remove(path, failed);
  if (failed) return Error{"tables", "cannot remove " + path.string() + ": " + failed.message()};
  return Done{};
}

Status TableStore::give_up_samples() const {
  std::error_code missing;
  for (std::filesystem::directory_iterator file(directory_ / "sampled", missing), end; file != end;
       file.increment(missing)) {
    if (Status moved = promote(file->path()); !moved) return moved;
  }
  return Done{};
}

Status TableStore::note_filled(const std::string& schema, const std::string& table, const std::string& former_name,
                               const std::string& key, const std::vector<Column>& columns) const {
  std::ifstream earlier(filled_path(schema, former_name));
  std::string text;
  earlier >> text;  // its key
  std::set<std::string> names(std::istream_iterator<std::string>(earlier), {});
  for (const Column& column : columns) names.insert(column.key);
  if (names.empty()) return Done{};
  text = key;
  for (const std::string& name : names) text += " " + name;
  return write_in_folder(filled_path(schema, table), text);
}

void TableStore::forget_filled(const std::string& schema, const std::string& table) const {
  std::error_code missing;
  std::filesystem::remove(filled_path(schema, table), missing);
}

std::filesystem::path TableStore::filled_path(const std::string& schema, const std::string& table) const {
  return directory_ / "filled" / (id_of(schema, table) + ".columns");
}

bool TableStore::is_unverified(const std::string& schema, const std::string& table) const {
  const auto path = path_of(schema, table, Mark::unverified);
  return is_present(path) || is_present(path.string() + ".claimed") ||
         is_present(path_of(schema, table, Mark::sampled));
}

bool TableStore::has_unverified_tables() const { return has_marks(directory_ / "unverified"); }

bool TableStore::has_changed_tables() const { return has_marks(directory_ / "changed"); }

void TableStore::forget_old_changes(std::filesystem::file_time_type now) const {
  remove_older(directory_ / "changed", now - kChangeMemory);
  if (!has_unverified_tables()) remove_older(directory_ / "filled", now - kFilledMemory);
}

}  // namespace plan::watch
