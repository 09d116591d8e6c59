#include "datadir/coordinator_log.h"

namespace plan::datadir {

std::optional<std::string> unused_coordinator_log(const Directory& datadir, const Options& options) {
  // The server writes this header just before it removes the file.
  constexpr std::string_view kClosed = "A#\x05t";
  const std::string name = last_value(options, "log_tc").value_or("tc.log");
  std::error_code missing;
  if (!std::filesystem::is_regular_file(datadir.path() / name, missing)) return std::nullopt;
  const auto text = datadir.read(name, std::string::npos);
  if (text && (text->starts_with(kClosed) || text->find_first_not_of('\0') == std::string::npos)) return name;
  return std::nullopt;
}

}  // namespace plan::datadir
