#include "watch/system/child_call.h"

#include <cerrno>

#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace plan::watch {

std::error_code call_in_child(const std::function<bool()>& call) {
  const pid_t child = ::fork();
  if (child < 0) return {errno, std::generic_category()};
  if (child == 0) {
    ::syscall(SYS_close_range, 0U, ~0U, 0U);
    ::_exit(call() ? 0 : errno);
  }
  int status = 0;
  if (TEMP_FAILURE_RETRY(::waitpid(child, &status, 0)) < 0) return {errno, std::generic_category()};
  return {WIFEXITED(status) ? WEXITSTATUS(status) : EINTR, std::generic_category()};
}

}  // namespace plan::watch
