// The plans of a cluster are replaced while it works: the released version has decided so far, and the present one goes on,
// whatever step of a first start or of an outage it is.
#include <filesystem>

#include <boost/json/parse.hpp>

#include "orchestrator/store/sqlite.h"
#include "outage_room.h"
#include "tests/orchestrator/temporary_directory.h"

namespace plan::engine::test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

// A store has the plans that wrote it.
const Bundle& released_plans() {
  static const Bundle plans = [] {
    const orchestrator::TemporaryDirectory directory;
    const auto path = directory.path() / "store.sqlite";
    std::filesystem::copy_file(std::filesystem::path(PLAN_TEST_DATA) / "released/b896a25/healthy/store.sqlite", path);
    const auto contents = orchestrator::open_sqlite(path.string(), {std::string(32, 'f'), 99}).value()->load().value();
    return read_bundle(boost::json::parse(contents.declarations.at(0).bundle)).value();
  }();
  return plans;
}

// Those plans refuse a report with any other field.
const std::vector<std::string> kReleasedReport{
    "round", "boot_id", "run", "incarnation", "data_incarnation", "running", "gave_up", "held", "cluster_status",
    "local_state", "cluster_size", "state_uuid", "seqno", "user_data", "snapshot", "safe_to_bootstrap",
    "transfer_interrupted", "armed", "spent", "replication", "cluster_name", "beginning", "started_by", "companions",
    "own_seqno", "invocation", "shared", "has_own_rows"};

// The parameter: how many batches the members apply before the plans are replaced.
template <typename Room>
class Replaced : public Room, public testing::WithParamInterface<int> {
 protected:
  using Room::Room;

  // The members apply one batch each in turn, until nobody has any.
  void work() {
    for (bool busy = true; busy;) {
      busy = false;
      for (const auto& [name, member] : this->members) {
        if (this->batches[name].empty()) continue;
        if (left_-- == 0) replace_plans();
        this->apply_one(name);
        busy = true;
      }
    }
  }
  void expect_whole() {
    for (int i = 0; i < 2; ++i) {
      for (const auto& [name, member] : this->members) this->begin_run(name);
      work();
    }
    ASSERT_LT(left_, 0) << "the plans were not replaced";
    for (const auto& [name, member] : this->members) {
      EXPECT_TRUE(this->databases[name].synced) << name;
      EXPECT_THAT(member->letters(), IsEmpty()) << name;
      EXPECT_THAT(member->engine().waiting(), IsEmpty()) << name;
    }
    EXPECT_THAT(this->cluster.states(), ElementsAre("born"));
    EXPECT_THAT(this->cluster.letters(), IsEmpty());
    EXPECT_THAT(this->cluster.engine().waiting(), IsEmpty());
  }

 private:
  void replace_plans() {
    const Bundle present = shipped_bundle("galera::cluster");
    this->cluster.reload(&present);
    this->report_fields.clear();
    this->exchange(this->cluster.start(), "puppet");
  }
  int left_ = GetParam();
};

class ReleasedFormation : public Replaced<ClusterRoom> {
 protected:
  ReleasedFormation() : Replaced("{}", released_plans(), R"({"cluster_size": 3})", kReleasedReport) {}
};
INSTANTIATE_TEST_SUITE_P(Batches, ReleasedFormation, testing::Range(0, 12));

TEST_P(ReleasedFormation, S1_OneMemberStartsTheCluster) {
  for (const char* name : {"db1", "db2", "db3"}) add(name);
  work();
  EXPECT_TRUE(emitted("db1", "Galera_bootstrap"));
  for (const char* name : {"db2", "db3"}) EXPECT_FALSE(emitted(name, "Galera_bootstrap")) << name;
  for (const char* name : {"db1", "db2", "db3"}) databases[name].more = data(kOne, 10) + kTogether;
  expect_whole();
}

class ReleasedOutage : public Replaced<Outage> {
 protected:
  ReleasedOutage() : Replaced(released_plans(), kReleasedReport, R"({"cluster_size": 3})") {}

  void comes_back(const std::string& name, int seqno) {
    databases[name] = {false, true, data(kOne, seqno) + R"(, "held": false)"};
    begin_run(name);
  }
};
INSTANTIATE_TEST_SUITE_P(Batches, ReleasedOutage, testing::Range(0, 12));

TEST_P(ReleasedOutage, S4_TheNewestDataIsFoundThoughTwoVersionsHeardOfIt) {
  for (const auto& [name, seqno] : {std::pair("db1", 105), {"db2", 109}, {"db3", 107}}) comes_back(name, seqno);
  work();
  EXPECT_THAT(bootstrapping(), ElementsAre("db2"));
  for (const char* name : {"db1", "db2", "db3"}) databases[name].more = data(kOne, 109) + kTogether;
  expect_whole();
}

// db3 has rows that the others never got.
TEST_P(ReleasedOutage, S12_WhoMissedTheStartTakesAllDataOfTheOthers) {
  for (const auto& [name, seqno] : {std::pair("db1", 105), {"db2", 109}}) comes_back(name, seqno);
  exchange(cluster.step(Ordered{"exclusions", values::Value::string("db3"), "root"}), "puppet");
  work();
  EXPECT_THAT(bootstrapping(), ElementsAre("db2"));
  for (const char* name : {"db1", "db2"}) {
    databases[name].more = data(kOne, 109) + R"(, "cluster_size": 2)";
    begin_run(name);
  }
  work();
  comes_back("db3", 120);
  work();
  const values::Value* all = last["db3"].at("Galera_member").as_resource().parameters.as_hash().find("full_transfer");
  ASSERT_NE(all, nullptr);
  EXPECT_TRUE(all->as_boolean());
}

}  // namespace
}  // namespace plan::engine::test
