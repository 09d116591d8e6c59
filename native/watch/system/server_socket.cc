#include "watch/system/server_socket.h"

#include <sys/syscall.h>

namespace plan::watch {

std::vector<int> socket_numbers_of(int pid) {
  std::vector<int> numbers;
  for (const auto& [inode, number] : sockets_of(pid)) numbers.push_back(number);
  return numbers;
}

std::error_code copy_sockets(int pid, const std::function<void(Descriptor)>& use) {
  return copy_sockets(pid, socket_numbers_of(pid), [&](int, Descriptor socket) { use(std::move(socket)); });
}

std::error_code copy_sockets(int pid, const std::vector<int>& numbers, const std::function<void(int, Descriptor)>& use) {
  const auto failure = [] { return std::error_code(errno == ESRCH || errno == EBADF ? 0 : errno, std::generic_category()); };
  if (numbers.empty()) return {};
  const Descriptor process(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)));
  if (!process.valid()) return failure();
  for (const int number : numbers) {
    Descriptor socket(static_cast<int>(::syscall(SYS_pidfd_getfd, process.get(), number, 0)));
    if (socket.valid()) use(number, std::move(socket));
    else if (const auto error = failure()) return error;
  }
  return {};
}

}  // namespace plan::watch
