// What people are shown between agent runs, and whose agent should run: from what the watchers see.
#include <array>

#include <boost/json/parse.hpp>

#include "operator_words.h"

namespace plan::engine::test {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kSynced = R"({"server": "running", "sql": "ok", "client": "served", "cluster_status": "Primary", "local_state": "Synced", "cluster_size": 3})";
constexpr const char* kFailed = R"({"server": "failed", "sql": "none"})";
constexpr const char* kByHand = R"({"server": "stopped", "sql": "none"})";
constexpr const char* kHeld = R"({"server": "held", "sql": "none"})";
constexpr const char* kAlone = R"({"server": "running", "sql": "ok", "cluster_status": "non-Primary", "local_state": "Initialized"})";

// Members whose watchers say what a test has them say.
template <class Room>
class Watched : public Room {
 protected:
  void sees(const std::string& name, const std::string& seen, bool steady = true) {
    heard[name] = R"({"ever": true, "recent": true, "steady": )" + std::string(steady ? "true" : "false") + R"(, "seen": )" + seen + "}";
  }
  void is_silent(const std::string& name) { heard[name] = R"({"ever": true, "recent": false, "steady": true, "seen": null})"; }
  void only_its_agent_spoke(const std::string& name) { heard[name] = R"({"ever": true, "recent": true, "steady": true, "seen": null})"; }

  [[nodiscard]] boost::json::value overview() {
    std::string text;
    for (const auto& [name, about] : heard) {
      text += (text.empty() ? "" : ", ") + std::string(R"({"__ptype": "Process", "certname": ")") + name + R"(", "resource": ")" +
              (name == "garb" ? "Galera::Arbitrator[a]" : "Galera::Host[m]") + R"(", "plan": null}, )" + about;
    }
    const auto answer = this->cluster.engine().ask("overview", {value_of(R"({"__ptype": "Hash", "__pvalue": [)" + text + "]}")});
    if (!answer) {
      ADD_FAILURE() << answer.error().message;
      return {{"health", ""}, {"members", boost::json::array()}, {"problems", boost::json::array()}};
    }
    return boost::json::parse(json_of(*answer));
  }
  static std::string name_in(const boost::json::value& about) { return std::string(about.at("member").at("certname").as_string()); }
  [[nodiscard]] std::string health() { return std::string(overview().at("health").as_string()); }
  [[nodiscard]] std::string of(const std::string& name, const std::string& what) {
    const auto shown = overview();
    for (const auto& member : shown.at("members").as_array()) {
      if (name_in(member) == name) return member.at(what).is_string() ? std::string(member.at(what).as_string()) : "";
    }
    return "no member";
  }
  [[nodiscard]] std::vector<std::string> called() {
    std::vector<std::string> names;
    const auto shown = overview();
    for (const auto& member : shown.at("members").as_array()) {
      if (!member.at("run").is_null()) names.push_back(name_in(member));
    }
    return names;
  }
  [[nodiscard]] std::vector<std::string> problems() {
    std::vector<std::string> texts;
    const auto shown = overview();
    for (const auto& one : shown.at("problems").as_array()) {
      const std::string who = one.at("member").is_null() ? "" : name_in(one) + " ";
      texts.push_back(who + std::string(one.at("text").as_string()));
    }
    return texts;
  }

  // Of `problems` or `notices`: "MEMBER TEXT; DETAIL => NEXT"
  [[nodiscard]] std::vector<std::string> advice(const char* list) {
    std::vector<std::string> texts;
    const auto shown = overview();
    for (const auto& one : shown.at(list).as_array()) {
      const auto* detail = one.as_object().if_contains("detail");
      texts.push_back((one.at("member").is_null() ? "" : name_in(one) + " ") + one.at("text").as_string().c_str() +
                      (detail != nullptr && detail->is_string() ? "; " + std::string(detail->get_string()) : "") + " => " +
                      one.at("next").as_string().c_str());
    }
    return texts;
  }
  void serves_with(const std::string& name, const std::string& fields, const std::string& state = "Synced") {
    sees(name, R"({"server": "running", "sql": "ok", "client": "served", "cluster_status": "Primary", "cluster_size": 3, "local_state": ")" + state + "\", " + fields + "}");
  }

  std::map<std::string, std::string> heard;
};

// Power is back and the cluster is whole, by the last agent runs of all.
class Overview : public Watched<OperatorWords> {
 protected:
  Overview() {
    for (const char* name : {"db1", "db2", "db3"}) databases[name] = {true, true, data(kOne, 100) + kTogether};
    for (const char* name : {"db1", "db2", "db3"}) run(name);
    for (const char* name : {"db1", "db2", "db3"}) sees(name, kSynced);
  }
};

std::string busy_with(const std::string& task, const std::string& more) {
  return R"({"server": "starting", "sql": "none", "work": {"server": {"pid": 77, "seconds": 600, "read_bytes": 5000000,
             "written_bytes": 60000000000, "task": ")" + task + "\", " + more + "}}}";
}

TEST_F(Overview, LongWorkShowsItsProgressAndAnEstimateIfThereIsEvidence) {
  sees("db2", busy_with("recovery", R"("pages_left": 900, "seconds_left": 9000)"));
  EXPECT_THAT(advice("problems"), ElementsAre(HasSubstr("db2 is busy with its crash recovery; 5 MB read and 60 GB written in 10 min; "
                                                        "900 pages left, which take about 2 h 30 min => wait")));
  sees("db2", busy_with("transfer", R"("idle_seconds": "of another release")"));
  EXPECT_THAT(advice("problems"), ElementsAre(HasSubstr("written in 10 min => wait")));
  serves_with("db1", R"("work": {"server": {"task": "donation", "total_bytes": 180000000000}})", "Donor/Desynced");
  EXPECT_THAT(advice("problems"), ElementsAre(HasSubstr("about 120 GB and 20 min left")));
  serves_with("db3", R"("work": {"server": {"task": "upgrade"}})");
  EXPECT_THAT(advice("notices"), Contains(HasSubstr("db3 is busy with its table upgrade")));
}

TEST_F(Overview, WorkThatHangsIsReportedButNotAServerThatWaitsForOthers) {
  sees("db2", busy_with("shutdown", R"("idle_seconds": 180)"));
  EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("db2 makes no progress with its shutdown"),
                                                    HasSubstr("idle for 3 min"), HasSubstr("'kill -9 77'"))));
  sees("db2", busy_with("start", R"("idle_seconds": 180)"));
  EXPECT_THAT(problems(), ElementsAre("db2 is starting"));
}

TEST_F(Overview, TheEndOfARecoveryChangesTheReasonForTheRunsOfAll) {
  for (const char* name : {"db1", "db2", "db3"}) sees(name, kFailed);
  EXPECT_EQ(of("db1", "run"), "no member is Primary");
  sees("db2", busy_with("recovery", R"("idle_seconds": 0)"));
  EXPECT_EQ(of("db1", "run"), "no member is Primary; db2 is busy with its crash recovery");
}

TEST_F(Overview, AHealthyClusterNeedsNobody) {
  EXPECT_EQ(health(), "healthy");
  EXPECT_THAT(problems(), IsEmpty());
  EXPECT_THAT(called(), IsEmpty());
  EXPECT_EQ(of("db1", "state"), "Primary/Synced");
  EXPECT_EQ(of("db1", "position"), std::string(kOne) + ":100");
  sees("db2", R"({"server": "running", "sql": "ok", "client": "served", "cluster_status": "Primary", "local_state": "Donor/Desynced", "cluster_size": 3})");
  EXPECT_EQ(health(), "healthy");
}

// Rows are written, agents run every half hour, and each of their steps is looked at.
TEST_F(Overview, ADayOfAHealthyClusterCallsNobody) {
  for (int half_hour = 1; half_hour <= 48; ++half_hour) {
    for (const char* name : {"db1", "db2", "db3"}) {
      databases[name].more = data(kOne, 100 + half_hour) + kTogether;
      begin_run(name);
      ASSERT_THAT(called(), IsEmpty()) << name << ", half hour " << half_hour;
      while (!batches[name].empty()) {
        apply_one(name);
        ASSERT_THAT(called(), IsEmpty()) << name << ", half hour " << half_hour;
      }
    }
  }
  EXPECT_EQ(health(), "healthy");
}

TEST_F(Overview, NamesTheResourceThatKeepsAMemberDown) {
  serves_with("db2", R"("failed_resource": "File[/etc/motd]")");
  EXPECT_EQ(health(), "healthy");
  sees("db2", R"({"server": "failed", "sql": "none", "failed_resource": "File[/etc/motd]"})");
  EXPECT_THAT(advice("problems"), ElementsAre(HasSubstr("failed; its last agent run failed at File[/etc/motd]; the cluster runs")));
}

TEST_F(Overview, SaysThatNoopKeepsAMemberDown) {
  serves_with("db2", R"("noop": true)");
  EXPECT_EQ(health(), "healthy");
  for (const std::string server : {"failed", "stopped"}) {
    sees("db2", R"({"sql": "none", "noop": true, "server": ")" + server + "\"}");
    EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("because 'noop' is set"),
                                                      HasSubstr("=> run 'puppet agent -t --no-noop' there"))));
  }
}

TEST_F(Overview, ASilentMemberIsNeverHealthy) {
  is_silent("db3");
  EXPECT_EQ(health(), "unknown");
  EXPECT_THAT(problems(), ElementsAre("db3 is silent"));
  EXPECT_EQ(of("db3", "state"), "was Primary/Synced");
  EXPECT_THAT(called(), IsEmpty());
  heard.erase("db3");
  EXPECT_THAT(problems(), ElementsAre("db3 has not reported since the orchestrator was started"));
}

TEST_F(Overview, AnExcludedMemberThatServesIsShownAsItIs) {
  exclude("db3");
  EXPECT_EQ(of("db3", "state"), "Primary/Synced");
  EXPECT_EQ(of("db3", "health"), "healthy");
  EXPECT_THAT(called(), IsEmpty());
  is_silent("db3");
  EXPECT_EQ(of("db3", "state"), "no member");
}

TEST_F(Overview, IsDegradedWhileAnExcludedMemberIsNotReplaced) {
  exclude("db3");
  is_silent("db3");
  EXPECT_EQ(health(), "degraded");
  EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("2 of 3 members are left: db3 excluded"), HasSubstr("lower 'cluster_size'"))));
  add("db4");
  sees("db4", kSynced);
  EXPECT_EQ(health(), "healthy");
}

// As a watcher records it
std::string component(int from, const std::string& members) {
  return R"("components": [{"state_uuid": ")" + std::string(kOne) + R"(", "view": 4, "invocation": "i", "from": )" + std::to_string(from) +
         R"(, "to": )" + std::to_string(from) + R"(, "since": )" + std::to_string(from) + R"(, "members": [)" + members + "]}]";
}

TEST_F(Overview, TwoPrimaryComponentsAreShownBeforeAnyAgentHasRun) {
  for (const char* name : {"db1", "db2"}) serves_with(name, component(101, R"("db1", "db2")"));
  serves_with("db3", component(101, R"("db3")"));
  EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("both Primary: db1, db2 | db3"), HasSubstr("'systemctl stop'"))));
  EXPECT_THAT(called(), ElementsAre("db1", "db2", "db3"));
  serves_with("db3", R"("components": [{"from": "x"}])");
  EXPECT_EQ(health(), "healthy");
  EXPECT_THAT(called(), IsEmpty());
}

TEST_F(Overview, AStepBackCallsTheAgentAndIsANoticeAfterwards) {
  serves_with("db1", R"("seqno": 10, )" + component(10, R"("db1", "db2", "db3")"));
  EXPECT_THAT(called(), ElementsAre("db1"));
  databases["db1"].more = data(kOne, 10) + kTogether;
  run("db1");
  EXPECT_THAT(called(), IsEmpty());
  EXPECT_EQ(health(), "healthy");
  EXPECT_THAT(advice("notices"), ElementsAre(HasSubstr("went back from position 100 to 10")));
}

TEST_F(Overview, TheZeroUuidIsAProblem) {
  serves_with("db1", R"("zero_uuid": true)");
  EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("zero state UUID"), HasSubstr("'systemctl stop'"))));
}

TEST_F(Overview, ABootstrapDecisionCallsMembersThatServeAndTheirReportEndsIt) {
  say("accepted_losses", "db1");
  EXPECT_THAT(called(), ElementsAre("db1", "db2", "db3"));
  run("db2");
  EXPECT_THAT(called(), IsEmpty());
}

TEST_F(Overview, AMemberThatWouldFailAWriteIsDegradedAndNotCalled) {
  const std::vector<std::array<std::string, 3>> cases{
      {R"("full_disk": "/srv/binlog")", "db3 has a full disk at /srv/binlog", "free space"},
      {R"("rejects_queries": true, "settings": {"wsrep_reject_queries": "ALL"})", "db3 rejects queries", "wsrep_reject_queries = NONE"},
      {R"("connections_full": true)", "db3 refuses new clients", "raise max_connections"},
      {R"("codes": ["replication_off"])", "db3 runs with wsrep_on = OFF", "wsrep_on = ON"},
      {R"("codes": ["member_behind"], "gauges": {"lag_seconds": 20, "recv_queue": 29})", "29 write sets and 20 s behind", "SHOW PROCESSLIST"}};
  for (const auto& [fields, problem, next] : cases) {
    serves_with("db3", fields);
    EXPECT_EQ(health(), "degraded") << fields;
    EXPECT_EQ(of("db3", "health"), "degraded") << fields;
    EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr(problem), HasSubstr(next))));
    EXPECT_THAT(called(), IsEmpty());
  }
}

TEST_F(Overview, FlowControlIsAProblemOnlyWhenItStopsWrites) {
  serves_with("db3", R"("gauges": {"paused_percent": 80, "pauses_others": true, "recv_queue": 29, "lag_seconds": 1})");
  EXPECT_EQ(health(), "healthy");
  serves_with("db1", R"("gauges": {"paused_percent": 100})");
  EXPECT_EQ(health(), "degraded");
  EXPECT_THAT(problems(), ElementsAre("flow control pauses the writes of all members until db3 catches up"));
}

TEST_F(Overview, ADesyncIsAProblemOnlyWhenItLasts) {
  const auto desynced = [&](const std::string& fields) { serves_with("db3", fields, "Donor/Desynced"); };
  desynced(R"("gauges": {"desynced_seconds": 299, "lag_seconds": 59, "recv_queue": 900})");
  EXPECT_EQ(health(), "healthy");
  desynced(R"("codes": ["member_behind", "member_desynced"], "gauges": {"desynced_seconds": 61, "lag_seconds": 60, "recv_queue": 900})");
  EXPECT_THAT(advice("problems"), ElementsAre(HasSubstr("db3 is desynced by a read or backup lock; 900 write sets and 60 s behind")));
  desynced(R"("codes": ["member_desynced"], "gauges": {"desynced_seconds": 300}, "settings": {"wsrep_desync": "ON"})");
  EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("for 300 s, not behind"), HasSubstr("wsrep_desync = OFF"))));
  desynced(R"("codes": ["member_desynced"], "gauges": {"desynced_seconds": 7200})");
  sees("db2", R"({"server": "starting", "sql": "none"})");
  EXPECT_EQ(of("db3", "health"), "healthy");   // the donor of a long transfer
}

TEST_F(Overview, ReadOnlyIsAProblemOnlyOnAllMembers) {
  for (const char* name : {"db1", "db2"}) serves_with(name, R"("read_only": true)");
  EXPECT_EQ(health(), "healthy");
  serves_with("db3", R"("read_only": true)");
  EXPECT_THAT(problems(), ElementsAre("all members that serve are read-only"));
}

TEST_F(Overview, SettingsThatWeakenDurabilityAreNotices) {
  serves_with("db1", R"("settings": {"innodb_flush_log_at_trx_commit": "1", "log_bin": "OFF", "sync_binlog": "0", "innodb_doublewrite": "ON"})");
  serves_with("db2", R"("settings": {"innodb_flush_log_at_trx_commit": "3", "log_bin": "ON", "sync_binlog": "1", "innodb_flush_method": "fsync"})");
  EXPECT_THAT(advice("notices"), IsEmpty());
  serves_with("db3", R"("settings": {"innodb_flush_log_at_trx_commit": "2", "log_bin": "ON", "sync_binlog": "100",
                                     "innodb_doublewrite": "OFF", "innodb_flush_method": "nosync", "sync_frm": "OFF"})");
  EXPECT_THAT(advice("notices"), ElementsAre(HasSubstr("db3 runs with innodb_flush_log_at_trx_commit = 2"), HasSubstr("sync_binlog = 100"),
                                             HasSubstr("innodb_doublewrite = OFF"), HasSubstr("nosync"), HasSubstr("sync_frm = OFF")));
  EXPECT_EQ(health(), "healthy");
}

TEST_F(Overview, AnOutageNamesTheMemberThatAllWaitFor) {
  sees("db1", kFailed);
  sees("db2", kFailed);
  is_silent("db3");
  EXPECT_THAT(advice("problems"), Contains(AllOf(HasSubstr("all members wait for db3"), HasSubstr("'puppet galera exclude "), HasSubstr(" db3' shows"))));
  EXPECT_THAT(advice("problems"), Contains(HasSubstr("db3 is silent; its position " + std::string(kOne) + ":100 is old")));
  const auto shown = overview();
  for (const auto& member : shown.at("members").as_array()) EXPECT_EQ(member.at("old_position"), true);
}

// After a power cut, Galera waits in its start for the members of the last component.
TEST_F(Overview, NeitherAStartNorPatienceIsAdvisedWhileAllWaitForASilentMember) {
  for (const char* name : {"db1", "db2"}) sees(name, R"({"server": "starting", "sql": "none"})");
  is_silent("db3");
  const auto advised = advice("problems");
  ASSERT_FALSE(advised.empty());
  EXPECT_THAT(advised.front(), HasSubstr("all members wait for db3"));
  EXPECT_THAT(advised, testing::Each(testing::Not(testing::AnyOf(HasSubstr("galera start"), HasSubstr("wait until")))));
}

// Whether the silent member ran last is in the files of the others, which they report only after their start.
TEST_F(Overview, SaysThatAMajorityMayStartWithoutASilentMember) {
  power_goes();
  for (const char* name : {"db1", "db2"}) sees(name, R"({"server": "starting", "sql": "none"})");
  is_silent("db3");
  EXPECT_THAT(advice("problems"), Contains(AllOf(HasSubstr("unless it left before the outage"), HasSubstr("start without it"))));
  for (const char* name : {"db1", "db2"}) {
    looks(name, kOne, 100);
    sees(name, kHeld);
  }
  EXPECT_THAT(advice("problems"), Contains(AllOf(HasSubstr("all members wait for db3"), testing::Not(HasSubstr("unless")))));
}

TEST_F(Overview, AStopDuringAnAgentRunIsNotBlamedOnAPerson) {
  sees("db2", R"({"server": "stopped", "sql": "none", "agent": "running"})");
  EXPECT_THAT(problems(), ElementsAre("db2 is stopped, and its agent is running"));
}

TEST_F(Overview, EveryHealthButHealthyHasANextStep) {
  for (const char* seen : {kFailed, kByHand, kHeld, kAlone, R"({"server": "starting"})", "{}", "null"}) {
    for (const char* name : {"db1", "db2", "db3"}) sees(name, kSynced);
    for (const char* name : {"db1", "db2", "db3"}) {
      if (std::string_view(seen) == "null") is_silent(name);
      else sees(name, seen);
      EXPECT_THAT(advice("problems"), AllOf(testing::Not(IsEmpty()), testing::Each(testing::ContainsRegex(" => .+")))) << seen;
    }
  }
}

TEST_F(Overview, WithoutAWatcherTheLastReportCounts) {
  only_its_agent_spoke("db1");
  EXPECT_EQ(health(), "unknown");
  databases["db1"] = {false, false, data(kOne, 100)};
  run("db1");
  only_its_agent_spoke("db1");
  EXPECT_EQ(health(), "degraded");
  EXPECT_THAT(called(), IsEmpty());      // nobody is there to call it
}

TEST_F(Overview, AServerThatFailedIsCalledBackWhileOthersServe) {
  sees("db2", kFailed);
  EXPECT_EQ(health(), "degraded");
  EXPECT_THAT(problems(), ElementsAre("db2 has a database server that failed"));
  EXPECT_THAT(called(), ElementsAre("db2"));
  EXPECT_EQ(of("db2", "run"), "its database server has failed, and other members serve");
}

TEST_F(Overview, WhatMayServeByItselfIsLeftAlone) {
  sees("db2", R"({"server": "starting", "sql": "none"})");
  EXPECT_THAT(called(), IsEmpty());
  sees("db2", R"({"server": "running", "sql": "ok", "client": "served", "cluster_status": "Primary", "local_state": "Joined"})");
  EXPECT_THAT(called(), IsEmpty());
  sees("db2", kAlone, false);
  EXPECT_THAT(called(), IsEmpty());
  sees("db2", kAlone, true);
  EXPECT_THAT(called(), ElementsAre("db2"));
  EXPECT_EQ(health(), "degraded");
}

TEST_F(Overview, WhatWasStoppedByHandStaysSoUntilSomebodyAsks) {
  sees("db2", kByHand);
  EXPECT_EQ(health(), "degraded");
  EXPECT_EQ(of("db2", "state"), "stopped by hand");
  EXPECT_THAT(called(), IsEmpty());
  sees("db1", kByHand);
  sees("db3", kByHand);
  EXPECT_EQ(health(), "down");
  EXPECT_THAT(called(), IsEmpty());
  const Effects effects = cluster.step(Ordered{"starts", value_of("true"), "root"});
  EXPECT_FALSE(effects.refused);
  EXPECT_THAT(called(), ElementsAre("db1", "db2", "db3"));
}

// What somebody stops after that is maintenance again.
TEST_F(Overview, AStartIsAskedForOnce) {
  const Effects effects = cluster.step(Ordered{"starts", value_of("true"), "root"});
  ASSERT_FALSE(effects.refused);
  sees("db2", kByHand);
  EXPECT_THAT(called(), ElementsAre("db2"));
  run("db2");
  EXPECT_THAT(called(), IsEmpty());
}

// The one that was stopped may have the newest data.
TEST_F(Overview, AnOutageCallsAllWhoAreThereAlsoThoseStoppedByHand) {
  sees("db1", kByHand);
  sees("db2", kFailed);
  sees("db3", kAlone);
  EXPECT_EQ(health(), "down");
  EXPECT_THAT(problems(), testing::Contains("no member that reports is Primary"));
  EXPECT_THAT(called(), ElementsAre("db1", "db2", "db3"));
}

// As after a restart of the orchestrator, or where its network is cut.
TEST_F(Overview, IsNotDownWhileMostMembersMayServeUnheard) {
  sees("db1", kFailed);
  is_silent("db2");
  EXPECT_EQ(health(), "degraded");     // db3 serves
  is_silent("db3");
  EXPECT_EQ(health(), "degraded");
  sees("db2", kAlone);
  EXPECT_EQ(health(), "down");
}

TEST_F(Overview, WhoHasReportedInAnOutageIsCalledAgainWhenItMayStartTheCluster) {
  power_goes();
  for (const char* name : {"db1", "db2", "db3"}) sees(name, kFailed);
  for (const char* name : {"db1", "db2"}) {
    looks(name, kOne, 100);
    sees(name, kHeld);
  }
  EXPECT_THAT(called(), ElementsAre("db1", "db2", "db3"));
  looks("db3", kOne, 120);
  for (int i = 0; i < 9 && part("right", "to") == "null"; ++i) {
    for (const char* name : {"db1", "db2", "db3"}) {
      if (!batches[name].empty()) apply_one(name);
    }
  }
  for (const char* name : {"db1", "db2", "db3"}) sees(name, kHeld);
  EXPECT_THAT(called(), ElementsAre("db3"));
  EXPECT_THAT(of("db3", "run"), HasSubstr("may start the cluster"));
}

TEST_F(Overview, WhateverAWatcherSaysItHoldsNothingUp) {
  sees("db1", R"({"server": 7, "sql": [], "cluster_status": 3, "cluster_size": "many", "seqno": "x"})");
  EXPECT_EQ(health(), "degraded");
  serves_with("db1", R"("gauges": {"lag_seconds": "x"}, "settings": {"sync_frm": 7, "wsrep_reject_queries": []}, "full_disk": 1)");
  EXPECT_EQ(health(), "healthy");
  serves_with("db1", R"("gauges": 7, "settings": [])");
  EXPECT_EQ(health(), "healthy");
  sees("db1", "{}");
  EXPECT_EQ(health(), "degraded");
  heard["db1"] = "7";
  EXPECT_EQ(health(), "unknown");
}

TEST_F(Overview, MembersThatServeApartAreTold) {
  sees("db3", R"({"server": "running", "sql": "ok", "client": "served", "cluster_status": "Primary", "local_state": "Synced", "cluster_size": 1})");
  EXPECT_EQ(health(), "degraded");
  EXPECT_THAT(problems(), ElementsAre("only 1 of 3 serving members are in the same component"));
}

// Two members with data, and garbd.
class OverviewWithArbitrator : public Watched<ClusterRoom> {
 protected:
  OverviewWithArbitrator() {
    for (const char* name : {"db1", "db2"}) add(name);
    members["garb"] = std::make_unique<Actor>(shipped_bundle("galera::arbitrator"), "Galera::Arbitrator[a]",
                                              R"({"cluster": "c", "host": "garb", "address": "10.0.0.9"})", "garb");
    exchange(members.at("garb")->start(), "garb");
    exchange(members.at("garb")->step(EventPosted{"install_complete", {}, "Event[install_complete]"}), "garb");
    catalog_is_done("garb");
    for (const char* name : {"garb", "db2", "db1", "db2", "garb"}) apply(name);
    for (const char* name : {"db1", "db2"}) sees(name, kSynced);
    sees("garb", R"({"server": "running", "sql": "none"})");
  }
};

// After an orderly stop of all members garbd stays Primary alone, and does not look for them again.
TEST_F(OverviewWithArbitrator, OneThatRunsOutsideTheComponentIsReportedAndRunsItsAgent) {
  EXPECT_EQ(health(), "healthy");
  EXPECT_THAT(called(), IsEmpty());
  for (const char* name : {"db1", "db2"}) {
    sees(name, R"({"server": "running", "sql": "ok", "client": "served", "cluster_status": "Primary", "local_state": "Synced", "cluster_size": 2})");
  }
  EXPECT_EQ(health(), "degraded");
  EXPECT_THAT(advice("problems"), ElementsAre(AllOf(HasSubstr("garb runs, but is not in the members' component"), HasSubstr("'puppet agent -t'"))));
  EXPECT_THAT(called(), ElementsAre("garb"));
}

// An arbitrator has no record of the last component, so one server of two cannot show that the other left before.
TEST_F(OverviewWithArbitrator, DoesNotSayThatOneServerMayStartWithoutTheOther) {
  for (const char* name : {"db1", "garb"}) sees(name, R"({"server": "starting", "sql": "none"})");
  is_silent("db2");
  EXPECT_THAT(advice("problems"), Contains(AllOf(HasSubstr("all members wait for db2"), testing::Not(HasSubstr("unless")))));
}

// Only a decision helps then, and advice to run agents would hide that.
TEST_F(Overview, MembersThatHaveReportedAndWaitAreNotToRunTheirAgents) {
  for (const char* name : {"db1", "db2", "db3"}) databases[name].synced = false;
  comes_back("db1", kOne, 50);
  comes_back("db2", kOne, 100);
  comes_back("db3", kOne, 100);
  apply_all();
  for (const char* name : {"db1", "db2", "db3"}) sees(name, kHeld);
  ASSERT_THAT(cluster.states(), ElementsAre("stopped"));
  ASSERT_THAT(called(), IsEmpty());
  EXPECT_THAT(advice("problems"), testing::Each(HasSubstr("what the cluster waits for")));
}

// What watchers see changes nothing: the same state, byte for byte.
TEST_F(Overview, ToAskChangesNothing) {
  const auto before = cluster.engine().snapshot();
  sees("db1", kFailed);
  static_cast<void>(overview());
  EXPECT_EQ(cluster.engine().snapshot(), before);
}

class RoomForTwo : public ClusterRoom {
 protected:
  RoomForTwo() : ClusterRoom("{}", shipped_bundle("galera::cluster"), R"({"cluster_size": 2})") {}
};
using TwoMembers = Watched<RoomForTwo>;

TEST_F(TwoMembers, AreHealthyWithANotice) {
  for (const char* name : {"db1", "db2"}) {
    add(name);
    sees(name, kSynced);
  }
  EXPECT_EQ(health(), "healthy");
  EXPECT_THAT(advice("notices"), ElementsAre(HasSubstr("too small to survive the failure of a member")));
}

class BeforeBirth : public Watched<ClusterRoom> {
 protected:
  void join_all() {
    for (const char* name : {"db1", "db2", "db3"}) {
      add(name);
      sees(name, R"({"server": "down", "sql": "none"})");
    }
  }
};

TEST_F(BeforeBirth, TheLeaderIsCalledAndThenTheOthers) {
  join_all();
  EXPECT_THAT(called(), ElementsAre("db1"));
  apply("db1");
  ASSERT_THAT(cluster.states(), ElementsAre("born"));
  sees("db1", kSynced);
  EXPECT_THAT(called(), ElementsAre("db2", "db3"));
}

// Whatever the agents do, an operator has to say that the cluster begins with this data.
TEST_F(BeforeBirth, WhoWaitsForAnOperatorIsNotCalledInVain) {
  databases["db1"].more = R"(, "running": true, "held": true, "sql": "ok", "cluster_status": "Disconnected", "replication": null, "user_data": true)";
  join_all();
  for (const char* name : {"db1", "db2", "db3"}) apply(name);
  sees("db1", R"({"server": "running", "sql": "ok", "cluster_status": "Disconnected", "local_state": "Initialized"})");
  EXPECT_THAT(called(), IsEmpty());
}

}  // namespace
}  // namespace plan::engine::test
