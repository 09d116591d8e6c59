#include "unit/start_rule.h"

#include <algorithm>

#include "datadir/classify.h"
#include "datadir/grastate.h"
#include "datadir/position.h"
#include "unit/donors.h"
#include "unit/start_arguments.h"

namespace plan::unit {
namespace {

using datadir::kZeroUuid;

constexpr std::string_view kWithoutOrchestrator = "if the orchestrator is down, see 'puppet galera emergency_start'";

std::string advice_for_stopped_cluster() {
  return "To start a stopped cluster, run 'puppet agent -t' on all its members; " + std::string(kWithoutOrchestrator);
}

// For data that must pass the gate of an agent run (lib/puppet_x/galera/member/clearance.rb)
Refusal refuse_to_overwrite(const std::string& rows, std::vector<Step> marks = {}) {
  return {
      rows + ", and a start would overwrite them: mariadbd is not started. Run 'puppet agent -t', which keeps the data "
             "or says what to do; if the orchestrator is down, see 'puppet galera emergency_join'",
      std::move(marks)};
}

// Galera bootstraps if the first host of the list is empty or 0.0.0.0, and with its backend dummy://.
bool begins_with_peer(std::string_view address) {
  constexpr std::string_view kScheme = "gcomm://";
  if (!address.starts_with(kScheme)) return false;
  address.remove_prefix(kScheme.size());
  std::string_view host = address.substr(0, address.find_first_of(",/?#"));
  if (const auto user = host.find('@'); user != std::string_view::npos) host.remove_prefix(user + 1);
  if (std::ranges::count(host, ':') == 1) host = host.substr(0, host.find(':'));
  return !host.empty() && host != "0.0.0.0";
}

// Each rule either ends the decision, or adds to the start. Later rules see the files as the steps so far leave them.
class StartRule {
 public:
  explicit StartRule(const StartFacts& facts) : facts_(facts), files_(facts.files), data_(datadir::classify(files_)) {
    start_.arguments = facts.arguments;
  }

  Decision decide() && {
    if (auto end = check_configuration()) return *end;
    if (auto end = check_release()) return *end;
    fit_buffer_pool(facts_, start_);
    if (auto end = has_grant() ? prepare_to_bootstrap() : prepare_to_join()) return *end;
    if (auto end = check_own_bootstrap()) return *end;
    // systemd has checked this, too, but before a crash recovery that may have taken hours.
    if (facts_.is_held) {
      return Refusal{
          "the cluster's plan has stopped this member, so mariadbd is not started: an agent run starts it again"};
    }
    if (auto end = pass_position()) return *end;
    add_member_settings(facts_, start_);
    if (auto end = prefer_fit_donors()) return *end;
    guard_events_and_replication();
    // From here on a state transfer may change the data.
    if (data_.is_ready) add(Repair::unmark_ready);
    if (facts_.token) spend_token(*facts_.token);
    if (facts_.by_galera_new_cluster && start_.way != Way::bootstrap) {
      start_.notices.push_back("galera_new_cluster does not bootstrap this node: only the cluster's plan can grant "
                               "that. Starting normally. " +
                               advice_for_stopped_cluster());
    }
    return std::move(start_);
  }

 private:
  using End = std::optional<Decision>;

  // Outside its cluster a member's server would take writes that the others never get. One that was never in a cluster
  // may run by itself.
  [[nodiscard]] End check_configuration() const {
    if (!facts_.settings.is_accepted()) {
      return Refusal{
          "mariadbd does not accept its configuration, and is not started: correct the option that it names"};
    }
    if (has_galera() || !(facts_.token || data_.was_member)) return std::nullopt;
    return Refusal{"mariadbd would run outside its cluster (wsrep_on is '" + facts_.settings.value("wsrep-on") +
                   "', wsrep_provider '" + facts_.settings.value("wsrep-provider") +
                   "') and is not started: check that my.cnf still includes the cluster's option file. "
                   "'puppet agent -t' reports what is missing"};
  }

  // MariaDB starts on the data of a newer release, and runs with errors.
  [[nodiscard]] End check_release() const {
    const auto &installed = facts_.settings.release, &writer = facts_.newest_writer;
    if (!installed || !writer || *writer <= *installed) return std::nullopt;
    return Refusal{"MariaDB " + installed->text() + " cannot use " + data_path() + ", which " + writer->text() +
                   " has used, and is not started: install " + writer->text() + " again, or move " + data_path() +
                   " aside, create an empty one ('mariadb-install-db --user=mysql') and run 'puppet agent -t'"};
  }

  // The agent run that wrote the token has checked the data.
  End prepare_to_bootstrap() {
    if (facts_.may_only_join) {
      return Refusal{
          "this start may only join the others, and cannot use a grant: 'puppet agent -t' starts mariadbd again"};
    }
    if (data_.is_joining) add(Repair::unmark_joining);
    // After interrupted DDL the gcache would let others join by IST, and miss a statement that took effect only here.
    if (data_.transfer_reason) add(Repair::remove_gcache);
    return std::nullopt;
  }

  End prepare_to_join() {
    if (auto end = check_gate()) return end;
    if (auto end = restore_uuid_after_ddl()) return end;
    distrust_incomplete_data();
    const bool is_full = !data_.grastate.uuid || data_.transfer_reason;
    if (auto end = check_donor(is_full)) return end;
    if (auto end = protect_from_transfer(is_full)) return end;
    if (is_full) {
      request_full_transfer();
    } else {
      start_.reason = "its data has the state UUID " + data_.grastate.uuid.value_or("") + ", and it has no grant";
      // The view of a copy has the other member's name, and Galera would never let a second server in with that.
      // Galera would restore a truncated view, too, as a smaller component.
      if (facts_.may_only_join || is_of_another_installation() || !data_.view.is_complete()) put_view_aside();
    }
    if (facts_.settings.has_wsrep_on()) add(Repair::mark_joining, data_.has_galeras_view ? data_.view.id : "");
    if (!has_galera()) {
      start_.way = Way::outside_a_cluster;
      start_.reason = "it has no Galera, and its data was never in a cluster";
    }
    return std::nullopt;
  }

  // Galera may choose a full state transfer at any start that joins. Data with rows that the others may lack needs an
  // agent run first.
  [[nodiscard]] End check_gate() const {
    if (facts_.settings.has_wsrep_on()) {
      if (!facts_.has_datadir) {
        return Refusal{"the data directory " + data_path() +
                       " is missing, so mariadbd is not started: mount or create it"};
      }
      if (data_.suspect) {
        return refuse_to_overwrite(
            "this member left its cluster with an error. It may have rows that the others lack",
            std::vector<Step>(data_.has_unrecorded_rejection ? 1 : 0, {Repair::record_rejection}));
      }
      if (data_.damaged) {
        return refuse_to_overwrite(data_path() +
                                   "/grastate.dat is damaged. The data may have rows that the others lack");
      }
      if (data_.foreign) return refuse_to_overwrite(data_path() + " has tables that were never in this cluster");
    }
    if (!data_.forced) return std::nullopt;
    return Refusal{"this member was last made Primary with pc.bootstrap, so it may have rows that the others lack: "
                   "mariadbd is not "
                   "started. Run 'puppet agent -t', which starts it safely; " +
                   std::string(kWithoutOrchestrator)};
  }

  // The data is complete, and may be the newest, so it gets its state UUID back: Galera writes zeros again only when it
  // has found a donor. Without a position from InnoDB the data is simply replaced.
  End restore_uuid_after_ddl() {
    if (!data_.interrupted_ddl) return std::nullopt;
    const auto recovery = innodb_position();
    if (!recovery) return NeedsRecovery{start_.arguments};
    const datadir::Position position = datadir::parse_position(recovery->position.value_or(""));
    if (position.seqno < 0 || position.uuid == kZeroUuid) return std::nullopt;
    if (!data_.transfer_reason) require_full_transfer(datadir::kAfterDdl);
    set_state_uuid(position.uuid);
    start_.notices.emplace_back("the server was interrupted during DDL: it joins by a full state transfer");
    return std::nullopt;
  }

  // Galera would believe the position of such data.
  void distrust_incomplete_data() {
    if (!data_.unsynced_transfer && data_.transfer_reason != datadir::kIncomplete) return;
    if (data_.grastate.uuid) return set_state_uuid(std::string(kZeroUuid));
    // The transfer was still running, and a power cut may have lost the script's own mark.
    add(Repair::mark_transfer_begun);
    assume(datadir::kTransferBegun, "");
  }

  // Without a donor Galera aborts, and systemd would have it join again and again. plans/host/upgrades.plan writes the
  // name.
  [[nodiscard]] End check_donor(bool is_full) const {
    if (!is_full && !files_.has(datadir::kTransferBegun)) return std::nullopt;
    if (!facts_.settings.value("wsrep-sst-donor").starts_with("no-donor-for-MariaDB-")) return std::nullopt;
    return Refusal{"this member needs a full state transfer, and no running member has a release that MariaDB " +
                   facts_.settings.release.value_or(datadir::Release{}).text() +
                   " can copy from: install the others' release here, and run 'puppet agent -t'"};
  }

  End protect_from_transfer(bool is_full) {
    if (!facts_.settings.has_wsrep_on()) return std::nullopt;
    if (data_.is_ready) {
      // An agent run has kept diverged data as a whole.
      if (auto end = data_.transfer_reason == datadir::kDiverged ? std::nullopt : save_local_tables(is_full))
        return end;
      add(Repair::mark_intact);
      assume(facts_.intact_folder, "");
    }
    // If this attempt fails, the next one must not take the missing state UUID for a rejection.
    if (files_.has(facts_.intact_folder) && !data_.transfer_reason && !data_.grastate.uuid) {
      require_full_transfer(datadir::kContained);
    }
    if (files_.has(kHiddenData)) add(Repair::return_hidden_data);
    return std::nullopt;
  }

  End save_local_tables(bool is_full) {
    if (!facts_.local_tables) return NeedsLocalTables{};
    if (facts_.local_tables->files.empty()) return std::nullopt;
    if (facts_.local_tables->bytes <= facts_.most_table_bytes) {
      add(Repair::save_local_tables);
      return std::nullopt;
    }
    const std::string problem = "tables that Galera does not replicate have " +
                                std::to_string(facts_.local_tables->bytes / 1'000'000) +
                                " MB, too much to save at a start";
    if (is_full) return refuse_to_overwrite(problem, {{Repair::record_unsaved_tables}});
    add(Repair::discard_saved_tables);
    start_.notices.push_back("warning: " + problem +
                             ". If Galera chooses a full state transfer, their rows are lost. Convert them to InnoDB");
    return std::nullopt;
  }

  // The data is replaced by that of the others, whatever InnoDB knows of it, and whether or not it can still be read.
  void request_full_transfer() {
    start_.way = Way::join_by_full_transfer;
    start_.reason =
        data_.transfer_reason ? "its data is marked '" + *data_.transfer_reason + "'" : "its data has no state UUID";
    // The gcache may hold what only this member got. Galera would take that for what the others send, and fail.
    add(Repair::remove_gcache);
    // Servers without a position would restore their component as a cluster with the zero UUID.
    put_view_aside();
    start_.arguments.push_back("--wsrep_start_position=" + std::string(kZeroUuid) + ":-1");
  }

  // Only a grant makes a new cluster (invariant S26). The values are mariadbd's own, so their spelling does not matter.
  [[nodiscard]] End check_own_bootstrap() const {
    if (has_grant() || !facts_.settings.has_wsrep_on()) return std::nullopt;
    const std::string address = facts_.settings.value("wsrep-cluster-address");
    const auto refusal = [](const std::string& setting, const std::string& pattern) {
      return Refusal{"an option file or MYSQLD_OPTS sets " + setting +
                     ": that would bootstrap a new cluster, so mariadbd is not started. Remove the setting "
                     "('grep -Rsi " +
                     pattern + " /etc/my.cnf* /etc/mysql', 'systemctl show-environment', 'systemctl cat mariadb'). " +
                     advice_for_stopped_cluster()};
    };
    if (facts_.settings.value("wsrep-new-cluster") == "TRUE") return refusal("wsrep_new_cluster", "wsrep.new");
    if (address.empty() || begins_with_peer(address)) return std::nullopt;
    return refusal("a wsrep_cluster_address that does not begin with gcomm:// and a member's address",
                   "wsrep.cluster.a");
  }

  // The position that InnoDB knows goes to the provider, as in the distribution's own unit. Older units have recovered
  // it already, and pass it as an argument.
  End pass_position() {
    if (!start_position()) {
      const auto recovery = innodb_position();
      if (!recovery) return NeedsRecovery{start_.arguments};
      if (recovery->has_failed) {
        return Refusal{"failed to recover the state UUID and seqno, mariadbd is not started: 'mariadbd --user=mysql "
                       "--wsrep-recover' shows the reason"};
      }
      if (recovery->position) start_.arguments.push_back("--wsrep_start_position=" + *recovery->position);
    }
    const auto position = datadir::parse_position(start_position().value_or(std::string(kZeroUuid)));
    if (position.seqno >= 0) add(Repair::remove_stale_gcache, std::to_string(position.seqno));
    // The watcher reads here where the last server has left its component (native/watch/recovery/departures.h).
    start_.variables["GALERA_START_POSITION"] = position.uuid + " " + std::to_string(position.seqno) +
                                                (datadir::is_own_data(data_, facts_.incarnation) ? " own" : " other");
    return std::nullopt;
  }

  End prefer_fit_donors() {
    const std::string donors = facts_.settings.value("wsrep-sst-donor");
    if (has_grant() || !has_choice_of_donors(donors)) return std::nullopt;
    if (!facts_.watchers_answers) return NeedsWatchers{};
    if (const auto order = order_donors(donors, *facts_.watchers_answers))
      start_.arguments.push_back("--wsrep-sst-donor=" + *order);
    return std::nullopt;
  }

  // The unit starts the event scheduler, and the replication from other servers, when it knows whose data the server
  // has.
  void guard_events_and_replication() {
    if (!facts_.settings.has_wsrep_on()) return;
    // A reinstalled machine has its own data with the former id, and has not served yet.
    const std::string origin = is_of_another_installation() && facts_.has_served ? "copied" : "";
    if (facts_.guards_events && !has_grant()) {
      add(Repair::guard_events, origin);
      if (facts_.settings.value("event-scheduler") == "ON")
        start_.arguments.emplace_back("--loose-event-scheduler=OFF");
    }
    if (facts_.guards_replica && facts_.has_replica_channels) {
      add(Repair::guard_replica, origin);
      if (facts_.settings.value("skip-slave-start") != "TRUE")
        start_.arguments.emplace_back("--loose-skip-slave-start=ON");
    }
  }

  // The token is gone for good before mariadbd runs, so neither a crash at any point, nor systemd's restart of a failed
  // service, nor a second start can use a grant twice. Whoever wrote one in another boot is no longer watching.
  void spend_token(const Token& token) {
    add(Repair::spend_token);
    if (has_grant()) {
      start_.way = Way::bootstrap;
      start_.reason = "it has the token of grant " + token.grant;
      start_.arguments.insert(start_.arguments.begin(), "--wsrep-new-cluster");
      start_.notices.push_back("bootstrapping the cluster with grant " + token.grant);
      return;
    }
    start_.notices.push_back("grant " + (token.grant.empty() ? "without id" : token.grant) +
                             " is for another boot and is ignored: 'puppet agent -t' asks for a new one; " +
                             std::string(kWithoutOrchestrator));
  }

  // ---- what the rules ask

  [[nodiscard]] bool has_grant() const {
    return facts_.token && !facts_.token->grant.empty() && !facts_.boot_id.empty() &&
           facts_.token->boot_id == facts_.boot_id;
  }

  [[nodiscard]] bool is_of_another_installation() const {
    return !facts_.incarnation.empty() && data_.incarnation.value_or(facts_.incarnation) != facts_.incarnation;
  }

  [[nodiscard]] bool has_galera() const {
    return facts_.settings.has_wsrep_on() && facts_.settings.value("wsrep-provider").starts_with('/');
  }

  [[nodiscard]] std::string data_path() const { return facts_.datadir; }

  [[nodiscard]] std::optional<std::string> start_position() const {
    return datadir::last_value(start_.arguments, "wsrep_start_position");
  }

  // Nothing while a crash recovery has yet to find it
  [[nodiscard]] std::optional<Recovery> innodb_position() const {
    if (facts_.recovery) return facts_.recovery;
    if (facts_.remembered_position && facts_.settings.value("innodb-log-group-home-dir").empty()) {
      return Recovery{.position = facts_.remembered_position};
    }
    return facts_.settings.has_wsrep_on() ? std::nullopt : std::optional(Recovery{});
  }

  // ---- steps, and their effects on later rules

  void add(Repair repair, std::string value = {}) { start_.steps.push_back({repair, std::move(value)}); }

  void assume(std::string_view name, std::string content) {
    files_.entries[std::string(name)] = std::move(content);
    data_ = datadir::classify(files_);
  }

  void require_full_transfer(std::string_view reason) {
    add(Repair::require_full_transfer, std::string(reason));
    assume(datadir::kNeedsTransfer, std::string(reason));
  }

  void set_state_uuid(const std::string& uuid) {
    add(Repair::set_state_uuid, uuid);
    assume(datadir::kGrastate, datadir::new_grastate(uuid, -1));
  }

  void put_view_aside() {
    if (data_.has_galeras_view) add(Repair::put_view_aside);
    for (const std::string_view name : {datadir::kView, datadir::kNewView}) files_.entries.erase(std::string(name));
    data_ = datadir::classify(files_);
  }

  const StartFacts& facts_;
  datadir::DataFiles files_;
  datadir::DataState data_;
  Start start_;
};

}  // namespace

Decision decide_start(const StartFacts& facts) { return StartRule(facts).decide(); }

}  // namespace plan::unit
