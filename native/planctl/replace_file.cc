#include "planctl/replace_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "base/files.h"

namespace plan::planctl {

namespace {

Error cannot(const std::string& path, const std::string& why, std::string help = {}) {
  return Error{"planctl.write", path + ": " + why, std::move(help)};
}

}  // namespace

Status replace_file(const std::string& path, std::string_view content) {
  std::error_code problem;
  const std::string target = std::filesystem::canonical(path, problem).string();
  struct stat old {};
  if (problem || stat(target.c_str(), &old) != 0) return cannot(path, "no longer exists");
  if (!S_ISREG(old.st_mode)) return cannot(path, "is not a regular file", "`-` reads standard input and writes standard output");
  if (access(target.c_str(), W_OK) != 0) return cannot(path, std::string("cannot be written: ") + std::strerror(errno));
  const Status written = write_atomically(
      target, content, {.sync = Sync::file, .several_writers = true, .mode = old.st_mode & 07777U, .owner = FileOwner{old.st_uid, old.st_gid}});
  if (written) return written;
  return cannot(path, written.error().message, written.error().code == "file.owner" ? "run this as the owner of the file" : "");
}

}  // namespace plan::planctl
