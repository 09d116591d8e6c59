#include "datadir/lasting_settings.h"

#include <algorithm>
#include <array>

namespace plan::datadir {

bool has_lasting_setting(const Options& options) {
  constexpr std::array kLasting{"innodb_page_size",      "innodb_data_home_dir",  "innodb_log_group_home_dir",
                                "innodb_data_file_path", "innodb_undo_directory", "innodb_undo_tablespaces",
                                "aria_block_size"};
  return std::ranges::any_of(options, [&](const std::string& text) {
    return std::ranges::find(kLasting, Option(text).name) != kLasting.end();
  });
}

bool refuses_for_lasting_setting(std::string_view log) {
  constexpr std::array kRefusals{
      "uses page size", "of a different size",       "ib_logfile0 was not found", "ib_logfile0' exists",
      "Block size in",  "existing undo tablespaces", "open the undo tablespace",  "open innodb_undo_tablespaces"};
  return std::ranges::any_of(kRefusals, [&](const char* words) { return log.find(words) != std::string_view::npos; });
}

}  // namespace plan::datadir
