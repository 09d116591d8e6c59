#include "watch/tables/table_files.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <string_view>
#include <system_error>

#include <fcntl.h>
#include <sys/stat.h>
#include <boost/algorithm/string/predicate.hpp>

namespace plan::watch {
namespace {

constexpr std::array<std::string_view, 3> kSystemSchemas{"mysql", "performance_schema", "sys"};

FileTime time_of(const statx_timestamp& time) { return std::chrono::seconds(time.tv_sec) + FileTime(time.tv_nsec); }

// Leaves out the server's work files, such as #sql-alter-… and .sst, and those that DDL removes meanwhile.
template <class Visit>
Status each_file(const std::filesystem::path& folder, Visit visit) {
  std::error_code failed;
  for (std::filesystem::directory_iterator file(folder, failed), end; !failed && file != end; file.increment(failed)) {
    const std::string name = file->path().filename();
    if (name.front() == '#' || name.front() == '.') continue;
    struct statx status {};
    if (::statx(AT_FDCWD, file->path().c_str(), 0, STATX_BASIC_STATS | STATX_BTIME, &status) == 0) visit(name, status);
  }
  if (failed) return Error{"tables", "cannot list " + folder.string() + ": " + failed.message()};
  return Done{};
}

}  // namespace

Result<std::map<std::string, FileTime>> list_schemas(const std::filesystem::path& datadir) {
  std::map<std::string, FileTime> schemas;
  const Status listed = each_file(datadir, [&](const std::string& name, const struct statx& status) {
    if (S_ISDIR(status.stx_mode) && std::ranges::find(kSystemSchemas, name) == kSystemSchemas.end()) {
      schemas[name] = time_of(status.stx_ctime);
    }
  });
  if (!listed) return listed.error();
  return schemas;
}

FileTime installed_at(const std::filesystem::path& datadir) {
  struct statx status {};
  const bool found = ::statx(AT_FDCWD, (datadir / "mysql/db.frm").c_str(), 0, STATX_CTIME, &status) == 0;
  return found ? time_of(status.stx_ctime) : FileTime{};
}

// An application may repeat a failing CREATE all day, which says nothing about this member.
bool has_failed_alter(const std::filesystem::path& datadir, FileTime after) {
  constexpr std::size_t kMaxBytes = 4096;
  bool found = false;
  const Status listed = each_file(datadir, [&](const std::string& name, const struct statx& status) {
    if (found || !name.starts_with("GRA_") || !S_ISREG(status.stx_mode) || time_of(status.stx_mtime) <= after) return;
    std::string text(kMaxBytes, '\0');
    std::ifstream(datadir / name, std::ios::binary).read(text.data(), kMaxBytes);
    found = boost::algorithm::icontains(text, "alter ") || boost::algorithm::icontains(text, " index ");
  });
  return listed && found;
}

Result<std::map<std::string, TableFile>> list_tables(const std::filesystem::path& schema) {
  std::map<std::string, TableFile> tables;
  std::map<std::string, FileTime> born;  // their InnoDB files
  const Status listed = each_file(schema, [&](const std::string& name, const struct statx& status) {
    const std::string table_name = name.substr(0, name.find_first_of("#."));  // a partition is TABLE#P#NAME.ibd
    TableFile& table = tables[table_name];
    if (name.ends_with(".frm")) {
      table.written = time_of(status.stx_mtime);
      table.was_moved = table.written != time_of(status.stx_ctime);
    }
    if (name.ends_with(".frm") || name.ends_with(".TRG")) {
      table.changed = std::max(table.changed, time_of(status.stx_ctime));
      table.has_triggers |= name.ends_with(".TRG");
    }
    if (name.ends_with(".par")) table.partitioned = true;
    if (name.ends_with(".ibd") || name.ends_with(".isl")) {
      // The next new file often gets the inode of a removed one.
      table.tablespace += status.stx_ino + static_cast<std::uint64_t>(time_of(status.stx_btime).count());
      if ((status.stx_mask & STATX_BTIME) != 0) born[table_name] = time_of(status.stx_btime);
    }
  });
  if (!listed) return listed.error();
  // An instant ALTER TABLE can write and move the .frm file within one tick of the clock. CREATE TABLE writes that file
  // before the InnoDB file.
  for (const auto& [name, time] : born) tables[name].was_moved |= tables[name].written > time;
  std::erase_if(tables, [](const auto& table) { return table.second.written == FileTime{}; });
  return tables;
}

}  // namespace plan::watch
