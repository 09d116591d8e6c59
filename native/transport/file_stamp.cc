#include "transport/file_stamp.h"

#include <sys/stat.h>

namespace plan::transport {

std::optional<FileStamp> stamp_of(const std::string& path) {
  struct stat status {};
  if (path.empty() || ::stat(path.c_str(), &status) != 0) return std::nullopt;
  return FileStamp{status.st_ino, status.st_size, status.st_mtim.tv_sec, status.st_mtim.tv_nsec};
}

}  // namespace plan::transport
