#include "unit/memory.h"

#include <absl/strings/numbers.h>

#include <algorithm>

#include "base/files.h"
#include "datadir/lines.h"

namespace plan::unit {

std::optional<std::int64_t> usable_memory(const std::filesystem::path& root) {
  const auto meminfo = datadir::words_of(read_file(root / "proc/meminfo").value_or(""));
  std::int64_t memory = 0;
  if (meminfo.size() < 2 || meminfo[0] != "MemTotal:" || !absl::SimpleAtoi(meminfo[1], &memory)) return std::nullopt;
  memory *= 1024;
  for (const std::string& line : datadir::lines_of(read_file(root / "proc/self/cgroup").value_or(""))) {
    // Version 2 names no controller.
    const std::vector<std::string> fields = absl::StrSplit(line, absl::MaxSplits(':', 2));
    if (fields.size() < 3 || !(fields[1].empty() || fields[1] == "memory")) continue;
    std::filesystem::path group = root / "sys/fs/cgroup" / fields[1];
    const std::vector<std::string> names = absl::StrSplit(fields[2], '/');
    for (const std::string& name : names) {
      group /= name;
      for (const char* file : {"memory.max", "memory.high", "memory.limit_in_bytes"}) {
        std::int64_t limit = 0;
        if (absl::SimpleAtoi(read_file(group / file).value_or(""), &limit)) memory = std::min(memory, limit);
      }
    }
  }
  return memory;
}

}  // namespace plan::unit
