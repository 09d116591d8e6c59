// Three members that were Synced, until power went everywhere.
#pragma once

#include "cluster_room.h"

namespace plan::engine::test {

inline constexpr const char* kOne = "aaaaaaaa-0000-11ee-8000-000000000001";
inline constexpr const char* kOther = "bbbbbbbb-0000-11ee-8000-000000000002";

// All three see each other.
inline constexpr const char* kTogether = R"(, "cluster_size": 3)";

inline std::string data(const std::string& uuid, int seqno) {
  return R"(, "state_uuid": )" + (uuid.empty() ? "null" : "\"" + uuid + "\"") + R"(, "seqno": )" + std::to_string(seqno) +
         R"(, "own_seqno": )" + std::to_string(seqno);
}

// Three that were Synced at position 100, until power went everywhere.
class Outage : public ClusterRoom {
 protected:
  explicit Outage(const Bundle& plans = shipped_bundle("galera::cluster"), std::vector<std::string> fields = {},
                  const std::string& parameters = R"({"cluster_size": 3, "own_keys": false})")
      : ClusterRoom("{}", plans, parameters, std::move(fields)) {
    for (const char* name : {"db1", "db2", "db3"}) {
      add(name);
      databases[name].more = "";
    }
    for (const char* name : {"db3", "db1", "db2", "db3"}) apply(name);
    for (const char* name : {"db1", "db2", "db3"}) {
      databases[name].more = data(kOne, 100) + kTogether;
      run(name);
    }
    EXPECT_THAT(cluster.states(), testing::ElementsAre("born"));
    power_goes();
  }

  void power_goes() {
    for (auto& [name, database] : databases) database.synced = false;
    last.clear();
  }

  // The others are Primary, and have written more.
  void others_go_on() {
    for (const char* name : {"db2", "db3"}) {
      databases[name] = {true, true, data(kOne, 130) + R"(, "cluster_size": 2)"};
      run(name);
    }
  }

  // Its agent runs, and finds that nothing does, with this on its disk.
  void comes_back(const std::string& name, const std::string& uuid, int seqno, const std::string& more = "") {
    looks(name, uuid, seqno, more);
    apply(name);
  }
  // The same, and no more than that first look.
  void looks(const std::string& name, const std::string& uuid, int seqno, const std::string& more = "") {
    databases[name] = {false, true, data(uuid, seqno) + R"(, "held": false)" + more};
    begin_run(name);
    apply_one(name);
  }
  // Its agent lost what the plan knew, and joins the cluster like a new one.
  void joins_anew(const std::string& name) {
    const std::string number = name.substr(2);
    batches[name].clear();
    members.erase(name);
    members.emplace(name, std::make_unique<Actor>(shipped_bundle("galera::host"), "Galera::Host[m]",
                                                  R"({"cluster": "c", "host": "db)" + number + R"(", "address": "10.0.0.)" + number + "\"}", name));
    exchange(members.at(name)->start(), name);
    exchange(members.at(name)->step(EventPosted{"install_complete", {}, "Event[install_complete]"}), name);
  }
  void apply_all() {
    for (int i = 0; i < 3; ++i) {
      for (const char* name : {"db1", "db2", "db3"}) apply(name);
    }
  }
  [[nodiscard]] std::vector<std::string> bootstrapping() {
    std::vector<std::string> names;
    for (const auto& [name, resources] : last) {
      if (resources.contains("Galera_bootstrap")) names.push_back(name);
    }
    return names;
  }
  [[nodiscard]] std::string waits_for() {
    const auto waiting = cluster.engine().waiting();
    return waiting.empty() ? "" : waiting[0].text();
  }
};

}  // namespace plan::engine::test
