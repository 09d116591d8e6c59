#include "datadir/data_files.h"

#include <algorithm>
#include <array>

#include "datadir/grastate.h"

namespace plan::datadir {

bool DataFiles::has_prefix(std::string_view prefix) const {
  const auto first = entries.lower_bound(prefix);
  return first != entries.end() && first->first.starts_with(prefix);
}

std::optional<std::string> DataFiles::text(std::string_view name) const {
  const auto found = entries.find(name);
  return found == entries.end() ? std::nullopt : std::optional(found->second);
}

DataFiles read_data_files(const Directory& datadir) {
  constexpr std::array kWithContent{kGrastate, kNewView,       kView,     kKeptView,   kReady,
                                    kJoining,  kNeedsTransfer, kRejected, kIncarnation};
  DataFiles files;
  for (std::string& name : datadir.names()) {
    if (std::ranges::find(kWithContent, name) == kWithContent.end()) files.entries[std::move(name)];
  }
  // By name, and kNewView before kView: a running server may rename that file meanwhile.
  for (const std::string_view name : kWithContent) {
    if (auto text = datadir.read(name)) files.entries[std::string(name)] = *std::move(text);
  }
  if (!parse_grastate(files.text(kGrastate).value_or("")).uuid) {
    files.has_tables = find_user_file(datadir, [](const auto& file) { return file.path().extension() == ".ibd"; });
  }
  return files;
}

bool find_user_file(const Directory& datadir,
                    const std::function<bool(const std::filesystem::directory_entry&)>& visit) {
  for (const std::string& schema : datadir.names()) {
    if (schema.starts_with('.') || schema.starts_with('#')) continue;
    if (schema == "mysql" || schema == "sys" || schema == "lost+found") continue;
    // A file is no schema, and neither is a folder that the server cannot read.
    std::error_code no_schema;
    for (std::filesystem::directory_iterator file(datadir.path() / schema, no_schema), end; !no_schema && file != end;
         file.increment(no_schema)) {
      if (!file->path().filename().string().starts_with('#') && visit(*file)) return true;
    }
  }
  return false;
}

}  // namespace plan::datadir
