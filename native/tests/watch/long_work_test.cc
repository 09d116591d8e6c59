#include "watch/meters/long_work.h"

#include <sys/stat.h>
#include <unistd.h>

#include <fstream>

#include <gtest/gtest.h>

#include "tests/orchestrator/temporary_directory.h"
#include "watch/meters/work_meter.h"

namespace plan::watch {
namespace {

class FakeProc : public testing::Test {
 protected:
  void write(const std::string& name, const std::string& text) {
    const std::filesystem::path path = directory_.file(name);
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << text;
  }
  void process(const std::string& pid, const std::string& name, const std::string& unit = "mariadb.service") {
    write(pid + "/comm", name + "\n");
    write(pid + "/cgroup", "0::/system.slice/" + unit + "\n");
    write(pid + "/status", "Name:\tx\nUid:\t" + std::to_string(::geteuid()) + "\n");
    write(pid + "/io", "rchar: 1\nread_bytes: 2\nwrite_bytes: " + pid + "\ncancelled_write_bytes: 3\n");
  }
  LongWork find(Server server) {
    return find_long_work({"mariadb.service", directory_.path(), directory_.file("log")}, server).value_or(LongWork{});
  }

  orchestrator::TemporaryDirectory directory_;
};

TEST_F(FakeProc, NamesTheWorkOfTheUnitsServer) {
  process("5", "mariadbd", "galera-job-restore.service");
  EXPECT_EQ(find(Server::held).task, "");
  process("10", "mariadbd");
  EXPECT_EQ(find(Server::running).task, "");
  EXPECT_EQ(find(Server::starting).task, "start");
  EXPECT_EQ(find(Server::stopping).task, "shutdown");
  EXPECT_EQ(find(Server::failed).task, "shutdown");
  process("20", "mariadb-upgrade", "puppet.service");
  EXPECT_EQ(find(Server::running).task, "upgrade");
  process("30", "bash");
  write("30/cmdline", "bash /usr/bin/wsrep_sst_rsync --role joiner");
  process("400", "rsync");
  EXPECT_EQ(find(Server::running).task, "donation");
  EXPECT_EQ(find(Server::starting).task, "transfer");
  EXPECT_EQ(find(Server::starting).written_bytes, 430);
  EXPECT_FALSE(find(Server::running).by_mariabackup);
  write("30/cmdline", "bash /usr/bin/wsrep_sst_mariabackup --role donor");
  EXPECT_TRUE(find(Server::running).by_mariabackup);
}

TEST_F(FakeProc, ReadsThePagesOfARecoveryFromTheLastLineOfAPlainFile) {
  process("10", "mariadbd");
  write("10/cmdline", "mariadbd --wsrep_recover");
  write("10/fd/2", "InnoDB: To recover: 90 pages\nInnoDB: To recover: 70 pages\n");
  EXPECT_EQ(find(Server::starting).pages_left, 70);
  for (const char* log : {"", "InnoDB: To recover: LSN 5/9; 70 pages\n", "InnoDB: To recover: 7 pages\nstarted\n"}) {
    write("10/fd/2", log);
    EXPECT_EQ(find(Server::starting).pages_left, std::nullopt) << log;
  }
  std::filesystem::remove(directory_.file("10/fd/2"));
  ASSERT_EQ(::mkfifo(directory_.file("10/fd/2").c_str(), 0600), 0);
  EXPECT_EQ(find(Server::starting).task, "recovery");
}

TEST_F(FakeProc, FindsTheRecoveryOfAnAgentRun) {
  process("10", "mariadbd", "run-1.scope");
  write("10/cmdline", "mariadbd --socket=galera-recovery.sock");
  write("log", "InnoDB: To recover: 8 pages from log\n");
  EXPECT_EQ(find(Server::held).pages_left, 8);
}

TEST_F(FakeProc, ATransferSendsTablesButNoBinaryLogs) {
  for (const char* name : {"ibdata1", "shop/a.ibd", "galera.cache", "bin.000001", ".sst/a"}) write(name, "12345");
  EXPECT_EQ(transfer_bytes(directory_.path()), 10);
}

WorkMeter::Time at(int seconds) { return WorkMeter::Time(std::chrono::seconds(seconds)); }

TEST(WorkMeter, CountsTheTimeSinceTheLastProgress) {
  WorkMeter meter;
  LongWork work{.task = "shutdown", .pid = 7, .written_bytes = 500, .disk_waits = {{"8", 1}}};
  EXPECT_TRUE(meter.measure(work, 0, at(0)).empty());
  work.written_bytes += 10'000'000;
  EXPECT_EQ(meter.measure(work, 0, at(20)).at("written_bytes"), 10'000'000);
  work.cpu_ms += 200;
  work.written_bytes += 4096;
  EXPECT_EQ(meter.measure(work, 0, at(30)).at("idle_seconds"), 10);
  work.disk_waits["8"] = 2;
  EXPECT_EQ(meter.measure(work, 0, at(40)).at("idle_seconds"), 0);
  work.pid = 9;
  EXPECT_TRUE(meter.measure(work, 0, at(50)).empty());
}

TEST(WorkMeter, TakesAMonitorsTemporaryTablesForNoProgressOfAShutdown) {
  const auto idle_seconds = [](const char* task, std::int64_t bytes_per_second) {
    WorkMeter meter;
    EXPECT_TRUE(meter.measure(LongWork{.task = task, .pid = 7}, 0, at(0)).empty());
    const LongWork later{.task = task, .pid = 7, .written_bytes = 30 * bytes_per_second};
    return meter.measure(later, 0, at(30)).at("idle_seconds");
  };
  EXPECT_EQ(idle_seconds("shutdown", 33'000), 30);
  EXPECT_EQ(idle_seconds("shutdown", 163'840), 0);
  EXPECT_EQ(idle_seconds("transfer", 33'000), 0);
}

TEST(WorkMeter, EstimatesByThePagesThatAreLoggedOrRead) {
  WorkMeter meter;
  const auto with = [&](std::int64_t pages, int time, std::int64_t read = 0) {
    return meter.measure(LongWork{.task = "recovery", .read_bytes = read * 16384, .pages_left = pages}, 0, at(time));
  };
  with(1000, 0);
  EXPECT_FALSE(with(1000, 20).contains("seconds_left"));
  EXPECT_EQ(with(900, 30).at("seconds_left"), 270);
  EXPECT_EQ(with(900, 80, 800).at("seconds_left"), 20);
  EXPECT_FALSE(with(900, 100, 1000).contains("pages_left"));
  EXPECT_FALSE(with(2000, 110).contains("seconds_left"));
}

}  // namespace
}  // namespace plan::watch
