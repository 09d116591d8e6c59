// What a look at the member shows. It is told to the orchestrator, and is no evidence there.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "watch/member/components.h"

namespace plan::watch {

enum class Server : std::uint8_t {
  running,
  starting,
  stopping,
  stopped,   // in good order, after it had run in this boot
  held,      // an agent run keeps it stopped
  failed,    // it ended by itself, was killed, or could not start
  down,      // not started since the machine booted
};
enum class Sql : std::uint8_t {
  ok,
  denied,    // neither the watcher's account nor root is let in
  silent,    // no answer in time, or no room for one more connection
  none,      // no server runs, or it listens on no socket yet
};
enum class AgentState : std::uint8_t { idle, running, disabled };
enum class Verdict : std::uint8_t { served, refused, unknown };

[[nodiscard]] std::string_view name_of(Server server);
[[nodiscard]] std::string_view name_of(Sql sql);
[[nodiscard]] std::string_view name_of(AgentState agent);
[[nodiscard]] std::string_view name_of(Verdict verdict);

// The status variables wsrep_local_…_queue and wsrep_flow_control_…, and those about the gcache
struct Counters {
  std::int64_t recv_queue = 0;
  std::int64_t send_queue = 0;
  std::int64_t flow_control_paused_ns = 0;
  std::int64_t flow_control_sent = 0;
  bool flow_control_requested = false;
  std::int64_t write_set_bytes = 0;                     // replicated and received since the server started
  std::optional<std::int64_t> gcache_bytes = {};        // the provider's option gcache.size
  std::optional<std::int64_t> cached_downto = {};       // nothing while the gcache is empty
  std::int64_t waiting_sessions = 0;                    // counted only while nothing commits
  std::int64_t dirty_bytes = 0;                         // in InnoDB's buffer pool
  std::int64_t applied_rows = 0;                        // of an applier's open transaction; only while nothing commits
  std::int64_t received = 0;                            // events that appliers have taken from the receive queue

  bool operator==(const Counters&) const = default;
};

// How well a Primary server keeps up.
struct Replication {
  std::int64_t recv_queue = 0;
  std::int64_t send_queue = 0;
  std::int64_t lag_seconds = 0;        // how long the oldest write set in the receive queue has waited
  std::int64_t desynced_seconds = 0;
  std::int64_t paused_percent = 0;     // the share of recent time in which flow control paused writes
  bool pauses_others = false;          // this server has asked for that
  std::int64_t applied_rows = 0;       // of one transaction, if that has grown in the last seconds

  bool operator==(const Replication&) const = default;
};

// How long a member can stay away and still get an incremental transfer from this one.
struct Gcache {
  std::int64_t first_seqno = 0;
  std::int64_t write_sets = 0;         // how many it holds when it is full of write sets like the recent ones
  std::int64_t write_sets_per_minute = 0;

  bool operator==(const Gcache&) const = default;
};

// What the server says of itself; nothing where it did not say it.
struct Answer {
  Sql sql = Sql::none;
  std::optional<std::string> cluster_status = {};   // wsrep_cluster_status
  std::optional<std::string> local_state = {};      // wsrep_local_state_comment
  std::optional<std::int64_t> cluster_size = {};
  std::optional<std::string> state_uuid = {};
  std::optional<std::int64_t> seqno = {};
  std::optional<bool> read_only = {};
  bool zero_uuid = false;                           // it is Primary, and its state UUID is all zeros
  std::optional<std::int64_t> view = {};            // wsrep_cluster_conf_id, if the server is a member of that view
  bool rejects_queries = false;                     // clients get error 1047
  bool connections_full = false;                    // new clients get error 1040
  Counters counters = {};
  std::map<std::string, std::string> settings = {}; // global variables that the plan judges
  std::vector<std::string> directories = {};        // where a commit writes
  std::optional<std::int64_t> weight = {};          // the provider's option pc.weight
  std::optional<std::string> node = {};             // wsrep_gcomm_uuid
  bool no_accounts = false;                         // Acl_users is 0, as also with skip_grant_tables
  std::string node_name = {};                       // wsrep_node_name
  int port = 0;                                     // for clients
  std::optional<std::int64_t> cluster_weight = {};  // of all members of its component
  std::optional<std::chrono::milliseconds> suspect_timeout = {};   // the provider's option evs.suspect_timeout
  std::string gcache_file = {};
  std::int64_t servers = 0;                         // the members of its component, without arbitrators

  bool operator==(const Answer&) const = default;
};

// Of a server that runs, and does not answer in time: see silence_meter.h
struct Silence {
  Answer last_answer;
  bool hangs = false;

  bool operator==(const Silence&) const = default;
};

// Why the last agent run could not help.
struct LastRun {
  bool noop = false;                                  // by a setting that applies to the watcher's runs, too
  std::optional<std::string> failed_resource = {};

  bool operator==(const LastRun&) const = default;
};

// What the client probe found. The plan chooses its advice by `cause`.
struct ClientCheck {
  Verdict verdict = Verdict::unknown;
  std::string cause = {};
  std::string reason = {};

  bool operator==(const ClientCheck&) const = default;
};

// By name: "runs", "enabled" (but the scheduler is off), "replica" (left to another member) or "disabled"
using ScheduledEvents = std::map<std::string, std::string>;

// By the name of a table in the schema `mysql`: a checksum, or "damaged"
using TableSums = std::map<std::string, std::string>;

struct AccountSums {
  TableSums tables = {};
  std::int64_t from = 0;  // seqnos
  std::int64_t to = 0;

  bool operator==(const AccountSums&) const = default;
};

// A session that may hold the lock that desyncs the server (lock_meter.h)
struct LockSuspect {
  std::int64_t id = 0;
  std::string account = {};                             // "USER@HOST"
  std::optional<std::set<std::string>> addresses = {};  // from which it may come; none: the Unix socket; nothing: any
  bool fell_idle = false;                               // it was active when the lock appeared, but not for a minute
  bool account_idle = false;                            // no session of its account has been active for a minute
  bool account_busy = false;                            // one was seen inside a statement within that time

  bool operator==(const LockSuspect&) const = default;
};
using LockSuspects = std::vector<LockSuspect>;

struct TableNames {
  std::vector<std::string> names = {};  // quoted, with their schema; as many as fit into a report
  std::int64_t count = 0;

  bool operator==(const TableNames&) const = default;
};

// The users' tables whose rows Galera does not replicate (table_survey.h)
struct LocalTables {
  TableNames used = {};     // they have or had rows on this member
  TableNames unused = {};
  bool has_remote = false;  // one of the unused ones has its rows elsewhere, as with the engine Spider

  bool operator==(const LocalTables&) const = default;
};

// What shows whether DDL has had the same effect on all members. All numbers are seqnos.
struct Definitions {
  std::string sum = {};              // of the definitions of all users' tables, views and triggers
  std::int64_t from = 0;             // it held from here
  std::int64_t to = 0;               // to here
  std::int64_t truncated_after = 0;  // the last TRUNCATE came after this,
  std::int64_t truncated_by = 0;     // and at the latest here. Both are the same if other DDL has followed.

  bool operator==(const Definitions&) const = default;
};

// Checksums of the first rows of tables that DDL has changed (tables/samples.h)
struct SampleReport {
  std::set<std::string> recent = {};
  std::set<std::string> unconfirmed = {};

  bool operator==(const SampleReport&) const = default;
};

struct Probed {
  ClientCheck client = {};
  std::optional<ScheduledEvents> events = {};
  std::optional<AccountSums> accounts = {};
  bool accounts_lost = false;  // in its tables; the server may still know them
  bool replica = false;        // it replicates from another server
  std::optional<LockSuspects> lock_suspects = {};
  bool timed_out = false;                     // before root had logged in on the Unix socket
  std::optional<LocalTables> local_tables = {};
  std::optional<Definitions> definitions = {};
  std::int64_t last_own_write = 0;            // the cluster's seqno soon after a client last wrote through this member
  SampleReport samples = {};
  bool failed_alter = false;                  // in the last minute; see has_failed_alter()

  bool operator==(const Probed&) const = default;
};

struct ProxyReport {
  std::string state;          // where it sends clients: "writer", "fallback" or "no_writer"; or it is "silent"
  bool reaches = true;        // this member's client port
  bool full = false;          // it has reached its max_connections

  bool operator==(const ProxyReport&) const = default;
};
using ProxyReports = std::map<std::string, ProxyReport>;

// A client's session for which a handover waits
struct AwaitedSession {
  std::int64_t id = 0;
  std::string account;
  std::string work;           // "statement", "transaction" or "lock"

  bool operator==(const AwaitedSession&) const = default;
};

// This member's part in the election of the writer
struct WriterReport {
  std::string role = {};      // "writer", "leaving", "candidate" or "ineligible"; empty while nobody asks for a writer
  bool checked = false;       // a load balancer asks this member
  bool unreachable = false;   // this member cannot reach the writer's health port
  std::string error = {};
  ProxyReports proxies = {};
  std::vector<AwaitedSession> awaited = {};

  bool operator==(const WriterReport&) const = default;
};

struct FailedStarts {
  int all = 0;
  int in_transfer = 0;

  bool operator==(const FailedStarts&) const = default;
};

struct History {
  int crashes = 0;                    // in the last hour
  bool stays_full = false;            // it has been at max_connections for a while
  bool replication_was_off = false;   // since the last comparison
  bool has_unverified_tables = false; // DDL may have left them different from those of the others (table_store.h)
  bool has_changed_tables = false;

  bool operator==(const History&) const = default;
};

// By code: whether a fault applies, where the cluster's plan knows that better than the member
using Verdicts = std::map<std::string, bool>;

struct DutyLimit {
  std::string level;   // "last" or "no"
  std::string code;    // of the fault

  bool operator==(const DutyLimit&) const = default;
};

struct DutyReport {
  std::set<std::string> codes = {};               // of all rows of the table that apply
  std::map<std::string, DutyLimit> limits = {};   // by duty

  bool operator==(const DutyReport&) const = default;
};

// What a crash has left of the server's last component (saved_view.h)
enum class ViewOnDisk : std::uint8_t { none, restorable, unapplied };

struct Seen {
  Server server = Server::down;
  Answer answer;
  AgentState agent = AgentState::idle;
  std::string boot_id;
  std::string invocation;   // systemd's InvocationID of the unit; empty: none
  std::optional<Replication> replication = {};
  std::optional<Gcache> gcache = {};
  std::optional<std::string> full_disk = {};   // one of the server's directories
  ComponentRecords components = {};
  LastRun last_run = {};
  boost::json::object work = {};               // status files, by name
  Probed probed = {};
  bool writes_stalled = false;
  bool agent_runs = true;                      // the watcher starts them
  std::string health_port = {};                // Availability::cause; empty without a port
  WriterReport writer = {};
  int pid = 0;                                 // of the server that has answered
  int main_pid = 0;                            // also of one that is silent
  FailedStarts failed_starts = {};
  std::optional<std::string> low_disk = {};
  bool slow_disk = false;
  History history = {};
  Verdicts verdicts = {};
  DutyReport duties = {};
  std::optional<Silence> silence = {};
  bool slow_logins = false;                    // while it answers the clients that it has
  bool disk_stuck = false;                     // see disk_meter.h
  bool disk_hangs = false;                     // see disk_meter.h
  bool isolated = false;                       // see isolation_meter.h
  LockSuspects lock_suspects = {};             // none on a donor
  bool read_locked = false;                    // it is desynced, has such suspects, and has committed nothing lately
  bool donates_online = false;                 // it sends its data by mariabackup, and so can take writes
  std::optional<std::string> awaited_joiner = {};  // it commits nothing while it tries to connect to this address
  ViewOnDisk view_on_disk = ViewOnDisk::none;  // of a server that starts

  bool operator==(const Seen&) const = default;
};

// Text from the server as the orchestrator accepts it: ASCII without control characters, at most 256 bytes.
[[nodiscard]] std::string printable(std::string_view text);

// Is it a server in the primary component, or an arbitrator that runs?
[[nodiscard]] bool serves(const Seen& seen);

// Is this something else than before? Each write moves the position and the counters: that alone can wait.
[[nodiscard]] bool differs(const Seen& before, const Seen& now);

}  // namespace plan::watch
