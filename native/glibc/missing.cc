// What a release needs of glibc and 2.28 did not have: static libraries that are linked in were compiled for a newer one.
#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <ctime>

#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

constexpr long kSecond = 1'000'000'000;

// From now until then, a second at most.
long at_most_a_second(clockid_t clock, const timespec& end) {
  timespec now{};
  clock_gettime(clock, &now);
  const auto seconds = std::clamp<std::int64_t>(end.tv_sec - now.tv_sec, -2, 2);
  return std::min(seconds * kSecond + end.tv_nsec - now.tv_nsec, kSecond);
}

}  // namespace

extern "C" {

// libstdc++ counts references without atomic operations where this is true: never here.
char __libc_single_threaded = 0;

std::uint32_t arc4random() noexcept {
  std::uint32_t number = 0;
  while (getrandom(&number, sizeof number, 0) != static_cast<ssize_t>(sizeof number)) {}
  return number;
}

// An older glibc waits by the clock of the day only, which may be set meanwhile: so it does in steps, and says now and then
// that the condition may be met. Who waits looks again anyway.
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock, const timespec* end) {
  static const auto own = reinterpret_cast<decltype(&pthread_cond_clockwait)>(dlsym(RTLD_DEFAULT, "pthread_cond_clockwait"));
  if (own != nullptr) return own(condition, mutex, clock, end);

  const long left = at_most_a_second(clock, *end);
  if (left <= 0) return ETIMEDOUT;
  timespec until{};
  clock_gettime(CLOCK_REALTIME, &until);
  until.tv_nsec += left;
  until.tv_sec += until.tv_nsec / kSecond;
  until.tv_nsec %= kSecond;
  const int result = pthread_cond_timedwait(condition, mutex, &until);
  return result == ETIMEDOUT ? 0 : result;
}

// Up to 2.32 these were inline functions of the header, around others.
#define PLAN_STAT(bits)                                                                            \
  int stat##bits(const char* path, struct stat##bits* found) noexcept {                            \
    return static_cast<int>(syscall(SYS_newfstatat, AT_FDCWD, path, found, 0));                    \
  }                                                                                                \
  int lstat##bits(const char* path, struct stat##bits* found) noexcept {                           \
    return static_cast<int>(syscall(SYS_newfstatat, AT_FDCWD, path, found, AT_SYMLINK_NOFOLLOW));  \
  }                                                                                                \
  int fstat##bits(int file, struct stat##bits* found) noexcept {                                   \
    return static_cast<int>(syscall(SYS_fstat, file, found));                                      \
  }
PLAN_STAT()
PLAN_STAT(64)

// Since 2.38 the headers redirect these to variants that also accept the prefix 0b, which nothing here relies on.
#if __GLIBC_PREREQ(2, 38)
#define PLAN_STRTO(Number, name)                                              \
  Number older_##name(const char*, char**, int) noexcept __asm__(#name);      \
  Number __isoc23_##name(const char* text, char** end, int base) noexcept {   \
    return older_##name(text, end, base);                                     \
  }
PLAN_STRTO(long, strtol)
PLAN_STRTO(unsigned long, strtoul)
PLAN_STRTO(long long, strtoll)
PLAN_STRTO(unsigned long long, strtoull)
#endif

}  // extern "C"
