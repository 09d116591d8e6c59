// A small world in words.
#include "simulator/small_world.h"

namespace plan::simulator {
namespace {

using values::Value;

std::string short_name(std::size_t i) { return "db" + std::to_string(i + 1); }

std::string lines_of(Members members) {
  std::string names;
  for (std::size_t i = 0; i < kMostMembers; ++i) {
    if (Servers::has(members, i)) names += (names.empty() ? "" : " and ") + short_name(i);
  }
  return names.empty() ? "no line" : "the line of " + names;
}

// What somebody waits for, as it is printed.
std::string lines(const std::string& waits, const std::string& name) {
  std::string text;
  for (std::size_t begin = 0; begin < waits.size();) {
    const std::size_t end = waits.find('\n', begin);
    text += "\n" + name + ": waiting for " + waits.substr(begin, end - begin);
    begin = end + 1;
  }
  return text;
}

}  // namespace

std::string SmallWorld::messages(const WorldState& state) const {
  std::string text = lines(waits_for(state), "cluster");
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    if (state.servers.of(i).up && state.members.at(i).process != Member::kNone) text += messages_of(i, state.members.at(i).process);
  }
  return text;
}

std::string SmallWorld::messages_of(std::size_t i, std::uint32_t process) const { return lines(members_[i]->waiting(process), short_name(i)); }

std::string SmallWorld::describe(const WorldState& before, const Move& move) const {
  using Kind = Move::Kind;
  const Member& one = before.members.at(move.member);
  const std::string name = short_name(move.member);
  const auto batch = [&] {
    std::string text;
    for (const Value& wanted : members_[move.member]->of(one.process).unsynced.front().resources) {
      text += (text.empty() ? "" : ", ") + wanted.as_resource().reference();
    }
    return text;
  };
  switch (move.kind) {
    case Kind::begin_run: return name + " begins an agent run";
    case Kind::hear: return name + " hears: " + letters_.describe(letters_.first(one.heard));
    case Kind::apply: return name + " applies " + batch() + (move.variant == 0 ? "" : ", and the result is not recorded");
    case Kind::wait: return "a second passes";
    case Kind::end_run: return name + (move.variant == 0 ? " ends its run" : "'s run is broken off, and messages are on their way");
    case Kind::power_on: return name + " is switched on";
    case Kind::go_on: return name + "'s server finds the others, or gives up";
    case Kind::tell: return "the cluster hears " + name + ": " + letters_.describe(letters_.first(one.told));
    case Kind::write: return move.variant == 0 ? "a row is written" : "a row is written, which only " + name + " has on its disk yet";
    case Kind::catch_up: return "all have the last row";
    case Kind::outage: return "power goes everywhere";
    case Kind::cut: return "power goes at " + name;
    case Kind::cut_after: return name + " applies " + batch() + ", and power goes before that is written down";
    case Kind::cut_within: return name + " applies " + batch() + ", and power goes when the grant is spent";
    case Kind::exclude: return "an operator excludes " + name;
    case Kind::stop_waiting: return "the cluster's wait for absent members runs out";
    case Kind::fence: return "db" + std::to_string(move.member + 1) + " cannot bootstrap any more";
    case Kind::lose_store: return "the orchestrator's store is lost";
    case Kind::lose_disk: return name + " gets an empty disk";
    case Kind::forget: return name + " has lost what its plan knew";
    case Kind::ddl: return "power goes everywhere during DDL" + (move.variant == 0 ? "" : ", which only " + name + " has begun");
    case Kind::split: return name + " is cut off, is made Primary with pc.bootstrap, takes a row and loses power";
    case Kind::restore:
      return "all servers are stopped, and " + name + (move.variant == 0 ? " is restored with mariadb-backup" : " gets an older copy and is named by an operator");
    case Kind::end_server: return name + "'s server " + std::array{"is stopped", "is killed", "is killed, and systemd starts it again", "leaves the cluster and runs on"}.at(move.variant);
    case Kind::slow_transfer: return std::string("the next server to join will take a while, with ") + (move.variant == 1 ? "rsync" : "mariabackup");
    case Kind::vote: return name + " is voted out" + (move.variant == 0 ? "" : ", and has no room for a copy");
    case Kind::rebuild: return "an operator rebuilds " + name + (move.variant == 0 ? "" : ", and gives up its data");
    case Kind::finish_job: return name + std::array{" has prepared the restored data", "'s restore job fails", " has prepared the restored data, and will fail to swap"}.at(move.variant);
    case Kind::restore_all: return "an operator restores the cluster";
    case Kind::cancel_restore: return "an operator cancels the restore";
    case Kind::maintenance: return "an operator puts " + name + " into maintenance";
    case Kind::end_maintenance: return "an operator ends the maintenance of " + name;
    case Kind::stop: return "an operator stops the cluster";
    case Kind::start: return "an operator starts the cluster";
    case Kind::restart: return std::string("an operator orders a rolling ") + (move.variant == 0 ? "restart" : "reboot");
    case Kind::cancel_restart: return "an operator cancels the rolling restart";
    case Kind::prepare: return "an operator prepares " + name + " for an emergency start";
    case Kind::emergency_start: return "an operator starts the cluster on " + name + ", with " + lines_of(move.variant) + ", and accepts what is stated";
    case Kind::emergency_join: return "an operator lets " + name + " join, with " + lines_of(move.variant);
    case Kind::start_over: return name + " hears that the orchestrator does not know it, and starts over";
  }
  return {};
}

std::string SmallWorld::describe(const WorldState& state) const {
  std::string text = "cluster " + cluster_.of(state.cluster).name;
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    text += "; " + short_name(i) + " " + state.servers.describe(i) + (state.members.at(i).run.empty() ? "" : ", in a run");
    if (Servers::has(state.orders.out(), i)) text += Servers::has(state.orders.confirmed, i) ? ", stays stopped" : ", is to stop";
    if (state.orders.is_to_restart(i)) text += ", is to restart";
  }
  return text;
}

std::string SmallWorld::differences() const {
  std::string text;
  const auto add_of = [&text](const std::string& name, const Part& part) {
    text += std::to_string(part.states()) + " states and " + std::to_string(part.reactions()) + " reactions of " + name + ":\n";
    for (const auto& [what, fewer] : part.differences()) text += "  " + std::to_string(fewer) + " fewer without " + what + "\n";
  };
  add_of("the cluster's process", cluster_);
  add_of("db1's process", *members_.front());
  return text;
}

}  // namespace plan::simulator
