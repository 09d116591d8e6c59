#include "zones/machine_zones.h"

#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

namespace plan::zones {
namespace {

namespace fs = std::filesystem;

// A time zone of one offset, as the first version of such files has it.
std::string fixed_zone(unsigned char hours) {
  std::string bytes = "TZif" + std::string(16, '\0');
  for (const char count : std::string("\0\0\0\0\1\4", 6)) bytes += std::string(3, '\0') + count;
  const unsigned seconds = hours * 3600U;
  bytes += std::string(2, '\0') + static_cast<char>(seconds >> 8U) + static_cast<char>(seconds & 0xffU);
  return bytes + std::string(2, '\0') + std::string("XYZ\0", 4);
}

class MachineZonesTest : public testing::Test {
 protected:
  MachineZonesTest() {
    std::string pattern = (fs::temp_directory_path() / "zones-XXXXXX").string();
    root_ = mkdtemp(pattern.data());
    write("zones/Area/Place", fixed_zone(5));
    write("zones/damaged", "TZif");
    write("outside", fixed_zone(7));
  }
  ~MachineZonesTest() override { fs::remove_all(root_); }

  void write(const std::string& name, const std::string& bytes) const {
    fs::create_directories((root_ / name).parent_path());
    std::ofstream(root_ / name, std::ios::binary) << bytes;
  }

  fs::path root_;
};

TEST_F(MachineZonesTest, AreFoundByName) {
  const MachineZones all(root_ / "zones");
  EXPECT_EQ((*all.find("Area/Place"))(0), 5 * 3600);
  EXPECT_EQ((*all.find("UTC"))(0), 0);
  for (const char* name : {"Area", "Area/Nowhere", "damaged", "../outside", "Area/../../outside", "/etc/localtime", "."}) {
    EXPECT_EQ(all.find(name), nullptr) << name;
  }
}

TEST_F(MachineZonesTest, FollowDaylightSavingBeyondTheLastEntryOfTheFile) {
  const MachineZones all;
  const values::Zone* berlin = all.find("Europe/Berlin");
  ASSERT_NE(berlin, nullptr) << "install tzdata";
  for (const std::int64_t spring : {1'774'746'000LL, 4'109'878'800LL}) {  // 29 March 2026, 28 March 2100
    EXPECT_EQ((*berlin)(spring - 1), 3600);
    EXPECT_EQ((*berlin)(spring), 7200);
  }
}

TEST_F(MachineZonesTest, TheMachinesOwnFollowsTz) {
  const auto hours = [](const std::string& variable) {
    setenv("TZ", variable.c_str(), 1);
    tzset();
    return (*MachineZones().find(""))(0) / 3600;
  };
  EXPECT_EQ(hours("Asia/Tokyo"), 9);
  EXPECT_EQ(hours(":Asia/Tokyo"), 9);
  EXPECT_EQ(hours(root_ / "outside"), 7);
  EXPECT_EQ(hours("XYZ-4"), 4);
  EXPECT_EQ(hours("Area/Nowhere"), 0);
  EXPECT_EQ(hours(""), 0);
}

}  // namespace
}  // namespace plan::zones
