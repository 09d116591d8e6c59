// What a released version has stored opens whole, and goes on rightly with the plans as they are now: the orchestrator's store
// and the members' state files, as real machines had them.
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "orchestrator/programs.h"
#include "orchestrator/store/sqlite.h"
#include "simulator/member_node.h"
#include "simulator/scenario.h"
#include "tests/orchestrator/temporary_directory.h"

namespace plan::simulator {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr Instant kAfterwards{seconds(1'799'000'000)};   // later than all stored states

const Plans& shipped() {
  static const Plans plans = load_plans(PLAN_MODULE_ROOT).value();
  return plans;
}

// `state`: "RELEASE/STATE"
std::filesystem::path folder_of(const std::string& state) { return std::filesystem::path(PLAN_TEST_DATA) / "released" / state; }

std::string text_of(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  EXPECT_FALSE(text.str().empty()) << path;
  return text.str();
}

// As the daemon opens it. A copy: it is written to.
orchestrator::Contents store_of(const std::string& state) {
  const orchestrator::TemporaryDirectory directory;
  const auto path = directory.path() / "store.sqlite";
  std::filesystem::copy_file(folder_of(state) / "store.sqlite", path);
  return orchestrator::open_sqlite(path.string(), {std::string(32, 'f'), 99}).value()->load().value();
}

std::string text_or_none(const boost::json::value& value) {
  return value.is_string() ? std::string(value.as_string()) : std::string();
}

// The member's server, as its plan had last seen it.
FakeGalera::Found found_in(const std::string& state_file) {
  const auto state = boost::json::parse(state_file);
  const auto& engine = state.at("engine");
  const auto& seen = engine.at("processes").at(0).at("variables").at("seen").at("value");
  FakeGalera::Found found;
  found.uuid = text_or_none(seen.at("state_uuid"));
  found.seqno = seen.at("seqno").as_int64();
  found.running = seen.at("running").as_bool();
  found.incarnation = text_or_none(seen.at("incarnation"));
  found.started_by = text_or_none(seen.at("started_by"));
  for (const auto& name : seen.at("companions").as_array()) found.companions.push_back(text_or_none(name));
  for (const auto& resource : engine.at("desired").as_array()) {
    const auto* content = resource.at("parameters").as_object().if_contains("content");
    if (resource.at("type") == "File" && content != nullptr) found.config = text_or_none(*content);
  }
  return found;
}

std::string title_in(const std::string& state_file) {
  const std::string resource = text_or_none(boost::json::parse(state_file).at("process").at("resource"));
  const std::size_t begin = resource.find('[') + 1;
  return resource.substr(begin, resource.size() - begin - 1);
}

// The machine of db3 was away when "started-without-one" was copied, so db3 has an earlier file of the same cluster.
std::string state_file_of(const std::string& state, std::size_t i) {
  const bool away = state.ends_with("/started-without-one") && i == 2;
  const auto folder = away ? folder_of(state).parent_path() / "healthy" : folder_of(state);
  return text_of(folder / ("db" + std::to_string(i + 1) + ".json"));
}

class Released : public testing::Test {
 protected:
  void open(const std::string& state) {
    orchestrator_.emplace(world_,
                          orchestrator::Declaration{"Galera::Cluster[cluster_1]", "cluster_1", "galera::cluster",
                                                    boost::json::object{{"cluster_size", 3}}, shipped().cluster_bundle, "test"},
                          shipped().programs, store_of(state));
    network_.emplace(world_, *orchestrator_);
    for (std::size_t i = 0; i < 3; ++i) {
      const auto text = state_file_of(state, i);
      found_.push_back(found_in(text));
      MemberNode::Host host{.domain = "lab.test", .state = text, .title = title_in(text)};
      const bool mariabackup = state.starts_with("51c0743a/") || state.starts_with("dbb36783/") || state.ends_with("/after-a-repair");
      if (mariabackup) host.certificate = text_of(folder_of(state).parent_path() / ("db" + std::to_string(i + 1) + ".pem"));
      members_.push_back(std::make_unique<MemberNode>(world_, *network_, galera_, shipped().host, i, std::move(host)));
      members_.back()->manifest.mariabackup = mariabackup;
      if (state.starts_with("712d313/")) {             // as its manifest had it
        const auto section = values::HashBuilder().set("event_scheduler", values::Value::string("ON")).build();
        members_.back()->manifest.override_options = values::HashBuilder().set("mysqld", section).build();
      }
    }
    // Its store is older than the saved state of db3.
    if (state == "51c0743a/one-in-maintenance") {
      for (const char* text : {"db3.lab.test Galera::Host[member]: knows messages that are not in this store",
                               "message 126 was acknowledged, but only 122 are in this store", "starts over",
                               "the store was rolled back;", "received unexpected results"}) {
        world_.expect(text);
      }
    }
    orchestrator_->start();
  }
  void find_all() {
    for (std::size_t i = 0; i < 3; ++i) galera_.find(i, found_[i]);
  }

  // One agent run of each, at the same time.
  void run(const std::vector<std::size_t>& which) {
    for (const auto i : which) members_[i]->run_agent();
    while (std::any_of(members_.begin(), members_.end(), [](const auto& member) { return member->in_run(); })) {
      ASSERT_TRUE(world_.step());
    }
    EXPECT_EQ(world_.first_wrong(), "");
  }
  void expect_whole() {
    EXPECT_EQ(galera_.component_size(), 3U);
    EXPECT_FALSE(galera_.other_rows());
    run({0, 1, 2});                                  // tells those that ran before who is new
    run({0, 1, 2});
    expect_quiet();
    EXPECT_EQ(galera_.births(), 0U);
  }
  void expect_quiet() {
    for (const auto& member : members_) {
      EXPECT_TRUE(member->settled()) << member->certname();
      EXPECT_EQ(member->changes(), 0U) << member->certname();
      EXPECT_EQ(member->waiting(), "") << member->certname();
    }
  }

  std::ostringstream trace_;
  World world_{1, &trace_, kAfterwards};
  FakeGalera galera_{world_, 3};
  std::optional<OrchestratorNode> orchestrator_;
  std::optional<Network> network_;
  std::vector<std::unique_ptr<MemberNode>> members_;
  std::vector<FakeGalera::Found> found_;
};

// The daemon resumes a process with its stored bundle, which stays in effect if the new declaration is refused. The
// other tests cannot notice a bundle that no longer compiles, because the daemon then falls back to the new one.
TEST(ReleasedStores, HaveBundlesThatCompile) {
  std::set<std::string> releases, bundles;
  for (const auto& file : std::filesystem::recursive_directory_iterator(folder_of(""))) {
    if (file.path().filename() != "store.sqlite") continue;
    const auto state = std::filesystem::relative(file.path().parent_path(), folder_of(""));
    for (const auto& declaration : store_of(state).declarations) {
      releases.insert(state.parent_path());
      if (!bundles.insert(declaration.bundle).second) continue;
      const auto program = orchestrator::Programs().compile(declaration.bundle);
      EXPECT_TRUE(program.ok()) << state << ": " << program.error().message;
    }
  }
  EXPECT_GE(releases.size(), 9U);
}

// A release, and a seqno
using Case = std::pair<std::string, std::int64_t>;

class ReleasedHealthy : public Released, public testing::WithParamInterface<const char*> {};

// The option file gets the new defaults, and no server is restarted.
TEST_P(ReleasedHealthy, ChangesOneFileAndIsQuietThen) {
  open(std::string(GetParam()) + "/healthy");
  find_all();
  run({0, 1, 2});
  for (const auto& member : members_) EXPECT_EQ(member->changes(), 1U) << member->certname();
  expect_whole();
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(galera_.starts(i), 0U);
}

INSTANTIATE_TEST_SUITE_P(Release, ReleasedHealthy, testing::Values("b896a25", "e3c8b93"));

// db3 was Primary when it was last heard: whatever the others have, it may have more.
class ReleasedStop : public Released, public testing::WithParamInterface<Case> {};

TEST_P(ReleasedStop, WaitsForTheMissingMemberAndStartsWithTheNewestData) {
  open(GetParam().first + "/stopped-one-missing");
  found_[2].seqno = GetParam().second;
  found_[2].running = false;
  find_all();
  const std::size_t newest = galera_.newest();
  for (int i = 0; i < 3; ++i) {
    run({0, 1});
    for (const std::size_t waits : {0U, 1U}) {
      EXPECT_THAT(members_[waits]->waiting(), AllOf(HasSubstr("db3.lab.test"), HasSubstr("'puppet agent -t'")));
      EXPECT_FALSE(galera_.synced(waits));
    }
  }
  EXPECT_EQ(galera_.restarts(), 0U);

  for (int i = 0; i < 5 && galera_.component_size() < 3; ++i) run({0, 1, 2});
  EXPECT_EQ(galera_.restarts(), 1U);
  EXPECT_THAT(trace_.str(), HasSubstr("db" + std::to_string(newest + 1) + " mariadbd: bootstraps at " +
                                      std::to_string(found_[newest].seqno) + "\n"));
  expect_whole();
}

INSTANTIATE_TEST_SUITE_P(Position, ReleasedStop, testing::Values(Case{"b896a25", 21}, Case{"b896a25", 35}, Case{"e3c8b93", 3}, Case{"e3c8b93", 9}));

// Without rows of its own it takes what came since; else the others' data replaces all that it has.
class ReleasedExclusion : public Released, public testing::WithParamInterface<Case> {};

TEST_P(ReleasedExclusion, TakesTheExcludedMemberBack) {
  open(GetParam().first + "/one-excluded");
  found_[2].seqno = GetParam().second;
  found_[2].running = false;
  found_[2].other_rows = GetParam().second > (GetParam().first == "b896a25" ? 27 : 4);   // where the cluster was started without it
  find_all();
  run({0, 1});
  EXPECT_EQ(galera_.component_size(), 2U);
  for (int i = 0; i < 5 && galera_.component_size() < 3; ++i) run({0, 1, 2});
  EXPECT_EQ(galera_.restarts(), 0U);
  expect_whole();
}

INSTANTIATE_TEST_SUITE_P(Position, ReleasedExclusion,
                         testing::Values(Case{"b896a25", 21}, Case{"b896a25", 28}, Case{"b896a25", 35}, Case{"e3c8b93", 3}, Case{"e3c8b93", 9}));

// The cluster was started at the case's seqno without db3, which is still a member. db1 and db2 have reached 2 or 3 more.
class ReleasedStartWithoutOne : public Released, public testing::WithParamInterface<Case> {
 protected:
  void open_with_db3_ahead_by(std::int64_t transactions) {
    open(GetParam().first + "/started-without-one");
    found_[2].seqno = GetParam().second + transactions;
    found_[2].running = false;
    found_[2].other_rows = transactions > 0;
    find_all();
  }
  // The state file of db3 is older than the store, so its process starts over.
  void let_db3_return() {
    for (const char* text : {"db3.lab.test Galera::Host[cluster_member]: refused: conflict", "starts over", "state set aside",
                             "received unexpected results"}) {
      world_.expect(text);
    }
    for (int i = 0; i < 5 && galera_.component_size() < 3; ++i) run({2, 0, 1});
    expect_whole();
    EXPECT_EQ(galera_.restarts() + galera_.starts(0) + galera_.starts(1), 0U);
  }
  [[nodiscard]] bool db3_kept_its_data() const { return galera_.state(2).seqno_at_start == found_[2].seqno; }
};

INSTANTIATE_TEST_SUITE_P(Release, ReleasedStartWithoutOne,
                         testing::Values(Case{"52f699d9", 157}, Case{"dad5dd6d", 154}, Case{"f1328d78", 151}));

TEST_P(ReleasedStartWithoutOne, TheOthersKeepRunningAndKeepItsPlace) {
  open_with_db3_ahead_by(-3);
  for (int i = 0; i < 3; ++i) run({0, 1});
  EXPECT_EQ(galera_.component_size(), 2U);
  EXPECT_EQ(galera_.restarts() + galera_.starts(0) + galera_.starts(1), 0U);
  for (const std::size_t i : {0U, 1U}) {
    EXPECT_TRUE(members_[i]->settled()) << members_[i]->waiting();
    EXPECT_EQ(members_[i]->changes(), 0U);
  }
  const auto status = orchestrator_->service()->overview("cluster_1", world_.now(), std::chrono::hours(1));
  EXPECT_EQ(status.at("members").as_array().size(), 3U);
  EXPECT_THAT(boost::json::serialize(status.at("problems")), HasSubstr("db3.lab.test"));
}

TEST_P(ReleasedStartWithoutOne, TheAbsentMemberJoinsByIncrementalTransfer) {
  open_with_db3_ahead_by(-3);
  let_db3_return();
  EXPECT_TRUE(db3_kept_its_data());
}

// Galera would accept its seqno. Only the stored position of the start shows that db3 has rows of its own.
TEST_P(ReleasedStartWithoutOne, TheAbsentMemberTakesAFullTransferIfItHasOtherRows) {
  open_with_db3_ahead_by(2);
  let_db3_return();
  EXPECT_FALSE(db3_kept_its_data());
}

class ReleasedRunning : public Released, public testing::WithParamInterface<std::string> {};

INSTANTIATE_TEST_SUITE_P(Release, ReleasedRunning,
                         testing::Values("63d3abb", "712d313", "51c0743a", "dbb36783", "52f699d9", "dad5dd6d", "f1328d78"));

TEST_P(ReleasedRunning, AHealthyClusterRestartsNoServer) {
  open(GetParam() + "/healthy");
  find_all();
  run({0, 1, 2});
  expect_whole();
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(galera_.starts(i), 0U);
}

// db2 and db3 were rebuilt after a comparison. The store still has that job, and their states have the rebuilds.
TEST_F(Released, AFinishedRepairIsNotRepeated) {
  open("f1328d78/after-a-repair");
  find_all();
  run({0, 1, 2});
  expect_whole();
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(galera_.starts(i), 0U);
}

class ReleasedWithPlannedWork : public Released, public testing::WithParamInterface<std::string> {};

INSTANTIATE_TEST_SUITE_P(Release, ReleasedWithPlannedWork, testing::Values("63d3abb", "712d313", "51c0743a", "dbb36783"));

TEST_P(ReleasedWithPlannedWork, AMaintenanceLastsUntilTheOperatorEndsIt) {
  open(GetParam() + "/one-in-maintenance");
  find_all();
  for (int i = 0; i < 3; ++i) run({0, 1, 2});
  EXPECT_EQ(galera_.component_size(), 2U);
  EXPECT_EQ(galera_.starts(1), 0U);

  ASSERT_TRUE(orchestrator_->order("maintenance_requests", boost::json::object{{"member", "db2.lab.test"}}).value().ok());
  for (int i = 0; i < 5 && galera_.component_size() < 3; ++i) run({0, 1, 2});
  expect_whole();
  EXPECT_EQ(galera_.restarts() + galera_.starts(0) + galera_.starts(2), 0U);
}

TEST_P(ReleasedWithPlannedWork, APlannedStopLastsUntilTheOperatorStartsTheCluster) {
  open(GetParam() + "/stopped-by-plan");
  find_all();
  const std::int64_t newest = found_[galera_.newest()].seqno;
  for (int i = 0; i < 3; ++i) run({0, 1, 2});
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(galera_.starts(i), 0U);

  ASSERT_TRUE(orchestrator_->order("starts", true).value().ok());
  for (int i = 0; i < 5 && galera_.component_size() < 3; ++i) run({0, 1, 2});
  EXPECT_EQ(galera_.restarts(), 1U);
  EXPECT_THAT(trace_.str(), HasSubstr(" mariadbd: bootstraps at " + std::to_string(newest) + "\n"));
  expect_whole();
}

// A release, and the secret of its cluster
using Secret = std::pair<std::string, std::string>;

class ReleasedKeys : public Released, public testing::WithParamInterface<Secret> {};

INSTANTIATE_TEST_SUITE_P(Release, ReleasedKeys,
                         testing::Values(Secret{"51c0743a", "2ade6b7489c01f71d236672cf6698c6e80147e350dff6885a846008d776d595b"},
                                         Secret{"52f699d9", "c7de0707d109fe7fe1de8b117f631a109b09c8cd46bb38492e11429eef97e9d5"},
                                         Secret{"dad5dd6d", "6d85258036739d9f23c02a7624b8a58cd79ad1b46e514e09f47e39b1778414c8"},
                                         Secret{"f1328d78", "6f5229ca5c082b24488f3531c39bcc09737c0c3b3ab25a120765534bf9b1c776"}));

TEST_P(ReleasedKeys, AClusterKeepsItsOwnKeys) {
  open(GetParam().first + "/healthy");
  find_all();
  run({0, 1, 2});
  expect_whole();
  for (const auto& member : members_) {
    ASSERT_TRUE(member->keys().is(values::Kind::hash)) << member->certname();
    const auto& keyring = member->keys().as_hash();
    EXPECT_EQ(keyring.find("revision")->as_integer(), 1);
    EXPECT_EQ(values::to_string(keyring.find("current")->as_sensitive()), GetParam().second);
  }
}

class ReleasedPause : public Released, public testing::WithParamInterface<std::string> {};

INSTANTIATE_TEST_SUITE_P(Release, ReleasedPause,
                         testing::Values("712d313", "51c0743a", "dbb36783", "52f699d9", "dad5dd6d", "f1328d78"));

TEST_P(ReleasedPause, LastsUntilTheOperatorResumes) {
  open(GetParam() + "/paused");
  for (std::size_t i = 0; i < 3; ++i) {              // a paused plan does not store the option file
    found_[i].config = found_in(state_file_of(GetParam() + "/healthy", i)).config;
  }
  found_[1].running = false;
  find_all();
  for (int i = 0; i < 3; ++i) run({0, 1, 2});
  EXPECT_EQ(galera_.starts(1), 0U);

  ASSERT_TRUE(orchestrator_->order("resume_requests", true).value().ok());
  for (int i = 0; i < 5 && galera_.component_size() < 3; ++i) run({0, 1, 2});
  expect_whole();
  EXPECT_EQ(galera_.restarts() + galera_.starts(0) + galera_.starts(2), 0U);
}

}  // namespace
}  // namespace plan::simulator
