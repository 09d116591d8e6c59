#include "datadir/listener.h"

#include <filesystem>
#include <fstream>
#include <sstream>

namespace plan::datadir {
namespace {

std::filesystem::path folder_of_process(int pid) { return "/proc/" + std::to_string(pid); }

// The paths by inode, in the network namespace of the process. Abstract sockets are left out.
std::map<std::string, std::string> listening_sockets(int pid) {
  constexpr unsigned kListens = 0x10000;  // __SO_ACCEPTCON in the kernel's flags
  std::map<std::string, std::string> paths;
  std::ifstream table(folder_of_process(pid) / "net/unix");
  std::string line;
  std::getline(table, line);  // the heads of the columns
  while (std::getline(table, line)) {
    std::istringstream columns(line);
    std::string address, references, protocol, type, state, inode, path;
    unsigned flags = 0;
    columns >> address >> references >> protocol >> std::hex >> flags >> type >> state >> inode >> std::ws;
    std::getline(columns, path);
    if ((flags & kListens) != 0 && !path.empty() && path.front() != '@') paths.emplace(inode, path);
  }
  return paths;
}

}  // namespace

std::map<std::string, int> sockets_of(int pid) {
  constexpr std::string_view kSocket = "socket:[";
  std::map<std::string, int> inodes;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(folder_of_process(pid) / "fd", failed), end; !failed && one != end;
       one.increment(failed)) {
    std::error_code closed;
    const std::string target = std::filesystem::read_symlink(one->path(), closed).string();
    if (closed || !target.starts_with(kSocket)) continue;
    inodes.emplace(target.substr(kSocket.size(), target.size() - kSocket.size() - 1),
                   std::stoi(one->path().filename()));
  }
  return inodes;
}

std::optional<std::string> server_socket(int pid, const std::string& expected) {
  const auto listening = listening_sockets(pid);
  for (const auto& [inode, path] : listening) {
    if (path == expected) return path;
  }
  const auto own = sockets_of(pid);
  for (const auto& [inode, path] : listening) {
    if (!own.contains(inode)) continue;
    if (path.front() == '/') return path;
    std::error_code gone;
    const auto directory = std::filesystem::read_symlink(folder_of_process(pid) / "cwd", gone);
    if (!gone) return (directory / path).lexically_normal();
  }
  return std::nullopt;
}

}  // namespace plan::datadir
