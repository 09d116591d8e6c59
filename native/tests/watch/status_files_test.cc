#include "watch/member/status_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <fstream>

#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "tests/orchestrator/temporary_directory.h"

namespace plan::watch {
namespace {

class StatusFilesTest : public testing::Test {
 protected:
  void write(const std::string& name, const std::string& text) { std::ofstream(directory_.file(name)) << text; }
  static std::string of_size(std::size_t bytes) { return R"({"a":")" + std::string(bytes - 8, 'x') + "\"}"; }

  orchestrator::TemporaryDirectory directory_;
  StatusFiles files_{directory_.path()};
};

TEST_F(StatusFilesTest, ForwardsEachJsonFileAsItIs) {
  write("job.json", R"({"result": {"differences": ["`größe`"], "seqno": 9007199254740993}})");
  write("backup-a.b.json", "{}");
  write("job.json.new", "{}");
  write(".job.json", "{}");
  ASSERT_EQ(::mkfifo(directory_.file("pipe.json").c_str(), 0600), 0);
  EXPECT_EQ(files_.read(), boost::json::parse(R"({"backup-a.b": {},
      "job": {"result": {"differences": ["`größe`"], "seqno": 9007199254740993}}})"));
  EXPECT_TRUE(StatusFiles(directory_.file("missing")).read().empty());
}

TEST_F(StatusFilesTest, LeavesOutWhatTheOrchestratorWouldRefuse) {
  write("good.json", of_size(StatusFiles::kMaxFileBytes));
  for (const std::string& text : std::vector<std::string>{
           "", "{", "[]", "{\"a\": \"\xff\"}", R"({"a": [{"__ptype": "Default"}]})", R"({"a": 18446744073709551615})",
           R"({"a": [[[[[[[[1]]]]]]]]})", of_size(StatusFiles::kMaxFileBytes + 1)}) {
    write("bad.json", text);
    const auto all = files_.read();
    EXPECT_TRUE(all.contains("good"));
    EXPECT_FALSE(all.contains("bad")) << text.substr(0, 50);
  }
}

TEST_F(StatusFilesTest, KeepsTheJobWhenThereAreTooManyFilesOrBytes) {
  write("job.json", "{}");
  for (int i = 0; i < 40; ++i) write("archive-" + std::to_string(i) + ".json", "{}");
  EXPECT_EQ(files_.read().size(), StatusFiles::kMaxFiles);
  EXPECT_TRUE(files_.read().contains("job"));
  for (int i = 0; i < 40; ++i) write("archive-" + std::to_string(i) + ".json", of_size(10'000));
  EXPECT_EQ(files_.read().size(), 7U);
  EXPECT_TRUE(files_.read().contains("job"));
}

TEST_F(StatusFilesTest, ReportsWhetherTheWriterIsAlive) {
  const auto alive = [&](int pid, const std::string& boot) {
    write("job.json", R"({"process": {"pid": )" + std::to_string(pid) + R"(, "boot_id": ")" + boot + "\"}}");
    return files_.read().at("job").at("process").at("alive").as_bool();
  };
  std::string this_boot;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> this_boot;
  EXPECT_TRUE(alive(::getpid(), this_boot));
  EXPECT_FALSE(alive(::getpid(), "an earlier boot"));
  EXPECT_FALSE(alive(1 << 23, this_boot));  // above the kernel's limit
}

}  // namespace
}  // namespace plan::watch
