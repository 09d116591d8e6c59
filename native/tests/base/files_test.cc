#include "base/files.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// The linker sends fsync() and write() here, so that a test can observe them or fake a failure of the disk.
namespace {
std::function<int(int)> fake_fsync;
std::function<ssize_t(int, const void*, std::size_t)> fake_write;
}  // namespace

extern "C" {
int __real_fsync(int file);
ssize_t __real_write(int file, const void* bytes, std::size_t size);
int __wrap_fsync(int file) { return fake_fsync ? fake_fsync(file) : __real_fsync(file); }
ssize_t __wrap_write(int file, const void* bytes, std::size_t size) {
  return fake_write ? fake_write(file, bytes, size) : __real_write(file, bytes, size);
}
}

namespace plan {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

int fail_with(int cause) {
  errno = cause;
  return -1;
}

fs::path name_of(int file) { return fs::read_symlink("/proc/self/fd/" + std::to_string(file)); }

class FilesTest : public testing::Test {
 protected:
  FilesTest() {
    std::string pattern = fs::canonical(fs::temp_directory_path()) / "files-XXXXXX";
    directory_ = mkdtemp(pattern.data());
    path_ = directory_ / "state";
    std::ofstream(path_) << "old";
  }
  ~FilesTest() override {
    fake_fsync = nullptr;
    fake_write = nullptr;
    fs::remove_all(directory_);
  }

  [[nodiscard]] std::vector<std::string> names() const {
    std::vector<std::string> all;
    for (const auto& entry : fs::directory_iterator(directory_)) all.push_back(entry.path().filename());
    return all;
  }

  [[nodiscard]] struct stat status() const {
    struct stat found {};
    EXPECT_EQ(::lstat(path_.c_str(), &found), 0);
    return found;
  }

  // Replaces "old" by "new". Returns what was synced, and what a reader saw at that moment.
  std::vector<std::string> syncs_with(Sync sync) {
    std::ofstream(path_) << "old";
    std::vector<std::string> syncs;
    fake_fsync = [&](int file) {
      const fs::path name = name_of(file);
      const std::string synced = name == directory_ ? "directory" : "file with " + read_file(name).value();
      syncs.push_back(synced + ", readers see " + read_file(path_).value());
      return __real_fsync(file);
    };
    EXPECT_TRUE(write_atomically(path_, "new", {.sync = sync}).ok());
    EXPECT_EQ(read_file(path_), "new");
    return syncs;
  }

  void expect_failure(const Status& written, const std::string& message, const std::string& content) const {
    ASSERT_FALSE(written.ok());
    EXPECT_EQ(written.error().message, message);
    EXPECT_EQ(read_file(path_), content);
    EXPECT_THAT(names(), ElementsAre("state"));
  }

  fs::path directory_;
  std::string path_;
};

TEST_F(FilesTest, ReadsAllOrUpToALimit) {
  const std::string large = std::string(100'000, '\0') + "end";
  std::ofstream(path_) << large;
  EXPECT_EQ(read_file(path_), large);
  EXPECT_EQ(read_file(path_, 100'001), large.substr(0, 100'001));
  EXPECT_THAT(read_file("/proc/self/status").value(), testing::StartsWith("Name:"));  // its size is 0
}

TEST_F(FilesTest, ReportsWhyAFileCannotBeRead) {
  EXPECT_FALSE(read_file(directory_ / "missing"));
  EXPECT_EQ(errno, ENOENT);
  EXPECT_FALSE(read_file(directory_));
  EXPECT_EQ(errno, EISDIR);
}

TEST_F(FilesTest, SyncsTheFileBeforeTheRenameAndTheDirectoryAfterIt) {
  EXPECT_THAT(syncs_with(Sync::file_and_directory),
              ElementsAre("file with new, readers see old", "directory, readers see new"));
  EXPECT_THAT(syncs_with(Sync::file), ElementsAre("file with new, readers see old"));
  EXPECT_THAT(syncs_with(Sync::none), IsEmpty());
}

TEST_F(FilesTest, TheDirectoryOfABareNameIsTheCurrentOne) {
  EXPECT_EQ(name_of(open_directory_of("state").get()), fs::current_path());
  EXPECT_EQ(name_of(open_directory_of("/state").get()), "/");
}

TEST_F(FilesTest, ContinuesAfterSignalsAndShortWrites) {
  int calls = 0;
  fake_write = [&](int file, const void* bytes, std::size_t) {
    return ++calls % 2 == 1 ? fail_with(EINTR) : __real_write(file, bytes, 1);
  };
  EXPECT_TRUE(write_atomically(path_, "new").ok());
  EXPECT_EQ(calls, 6);
  EXPECT_EQ(read_file(path_), "new");
}

TEST_F(FilesTest, ADiskThatFillsUpKeepsTheOldContent) {
  const Descriptor full(::open("/dev/full", O_WRONLY | O_CLOEXEC));
  for (const bool several_writers : {false, true}) {
    int calls = 0;
    fake_write = [&](int file, const void* bytes, std::size_t) {
      return __real_write(++calls == 1 ? file : full.get(), bytes, 1);
    };
    expect_failure(write_atomically(path_, "new", {.several_writers = several_writers}),
                   "cannot write " + path_ + ": No space left on device", "old");
  }
}

TEST_F(FilesTest, AFailedSyncIsAnError) {
  fake_fsync = [](int) { return fail_with(EIO); };
  expect_failure(write_atomically(path_, "new"), "cannot sync " + path_ + ": Input/output error", "old");
  fake_fsync = [&](int file) { return name_of(file) == directory_ ? fail_with(EIO) : 0; };
  expect_failure(write_atomically(path_, "new"), "cannot sync the directory of " + path_ + ": Input/output error",
                 "new");
}

TEST_F(FilesTest, ReusesTheTemporaryFileOfACrashedWriter) {
  std::ofstream(path_ + ".new") << "longer than the new content";
  fs::permissions(path_ + ".new", fs::perms::all);
  EXPECT_TRUE(write_atomically(path_, "new").ok());
  EXPECT_EQ(read_file(path_), "new");
  EXPECT_EQ(status().st_mode & 07777U, 0600U);
  EXPECT_THAT(names(), ElementsAre("state"));
}

TEST_F(FilesTest, SeveralWritersDoNotShareATemporaryFile) {
  bool interrupted = false;
  fake_fsync = [&](int file) {
    if (!std::exchange(interrupted, true)) {
      EXPECT_TRUE(write_atomically(path_, "second", {.several_writers = true}).ok());
    }
    return __real_fsync(file);
  };
  EXPECT_TRUE(write_atomically(path_, "first", {.several_writers = true}).ok());
  EXPECT_EQ(read_file(path_), "first");
}

TEST_F(FilesTest, FollowsNoSymbolicLink) {
  const std::string link = directory_ / "link";
  fs::create_symlink(path_, link + ".new");
  EXPECT_FALSE(write_atomically(link, "new").ok());
  fs::rename(link + ".new", link);
  EXPECT_TRUE(write_atomically(link, "new").ok());
  EXPECT_EQ(read_file(link), "new");
  EXPECT_EQ(read_file(path_), "old");
  EXPECT_THAT(names(), UnorderedElementsAre("state", "link"));
}

TEST_F(FilesTest, SetsOwnerAndModeOrKeepsTheOldContent) {
  const FileOwner other{::geteuid() + 1, ::getegid() + 1};
  const Status written = write_atomically(path_, "new", {.mode = 04777, .owner = other});
  if (::geteuid() != 0) {
    expect_failure(written, "cannot set the owner of " + path_ + ": Operation not permitted", "old");
    return;
  }
  EXPECT_TRUE(written.ok());
  EXPECT_EQ(status().st_uid, other.user);
  EXPECT_EQ(status().st_gid, other.group);
  EXPECT_EQ(status().st_mode & 07777U, 04777U);
}

}  // namespace
}  // namespace plan
