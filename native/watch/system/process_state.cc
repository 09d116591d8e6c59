#include "watch/system/process_state.h"

#include <fstream>
#include <sstream>
#include <string>

namespace plan::watch {
namespace {

// The flags are the seventh field after the program's name, which may contain anything.
bool is_exiting(const std::filesystem::path& process) {
  constexpr unsigned kExiting = 0x4;  // PF_EXITING
  std::string line;
  std::getline(std::ifstream(process / "stat"), line, '\0');
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  std::string skipped;
  for (int i = 0; i < 6; ++i) fields >> skipped;
  unsigned flags = 0;
  return fields >> flags && (flags & kExiting) != 0;
}

bool dumps_core(const std::filesystem::path& process) {
  std::ifstream status(process / "status");
  for (std::string line; std::getline(status, line);) {
    if (line == "CoreDumping:\t1") return true;
  }
  return false;
}

}  // namespace

bool has_ended(const std::filesystem::path& process) {
  if (is_exiting(process) || dumps_core(process)) return true;
  std::error_code unknown;
  return !std::filesystem::exists(process, unknown) && !unknown;
}

}  // namespace plan::watch
