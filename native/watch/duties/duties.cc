#include "watch/duties/duties.h"

#include <algorithm>
#include <array>

namespace plan::watch {
namespace {

enum class Duty : std::uint8_t { no, last, yes };

// Load balancers look for these sentences, and the cluster's plan for the causes.
struct Refusal {
  std::string_view text = {};
  std::string_view cause = "fault";
};
constexpr Refusal kDisabled{"This node is manually disabled.", "disabled"};
constexpr Refusal kNoAccounts{"The database server has no accounts."};
constexpr Refusal kFull{"The database server has too many connections."};
constexpr Refusal kNoAnswer{"The database server does not answer."};
constexpr Refusal kDiskHangs{"The database server waits for its disk."};
constexpr Refusal kNotSynced{"Galera cluster node is not synced."};
constexpr Refusal kDonor{kNotSynced.text, "donor"};
constexpr Refusal kBriefDonor{"Galera cluster node is not synced. It has just become a donor.", "donor"};
constexpr Refusal kRejects{"Galera cluster node rejects queries."};
constexpr Refusal kRefuses{"The database server does not serve clients."};
constexpr Refusal kDiffers{"Galera cluster node has other rows than the writer.", "other_rows"};
constexpr Refusal kBehind{"Galera cluster node has fallen behind."};
constexpr Refusal kReadOnly{"Galera cluster node is read-only.", "read_only"};
constexpr Refusal kDraining{"Galera cluster node is draining.", "draining"};

struct DutyRow {
  bool Conditions::*condition;
  std::string_view code;
  Fitness writer;
  Readers readers;
  Duty donor;
  Duty backup;
  bool is_fault;
  Refusal refusal = {};
};

// A fault goes into the DutyReport, and each change of that costs agent runs. A state only steers the clients.
constexpr bool kFault = true;
constexpr bool kState = false;

using C = Conditions;
using W = Fitness;
using R = Readers;
using D = Duty;

// The first row that applies and has a refusal gives the health port's answer.
// clang-format off
constexpr auto kDutyTable = std::to_array<DutyRow>({
  // condition               code                 writer       readers    donor    backup
  {&C::disabled,             "member_disabled",   W::leaving,  R::closed, D::yes,  D::yes,  kFault, kDisabled},
  {&C::denies_everybody,     "accounts_lost",     W::unfit,    R::closed, D::last, D::no,   kFault, kNoAccounts},
  {&C::replication_off,      "replication_off",   W::unfit,    R::closed, D::no,   D::no,   kFault, kNotSynced},
  {&C::isolated,             "isolated",          W::unfit,    R::closed, D::yes,  D::yes,  kState, kNotSynced},
  {&C::disk_hangs,           "disk_hangs",        W::unfit,    R::last,   D::yes,  D::yes,  kState, kDiskHangs},
  {&C::full,                 "connections_full",  W::busy,     R::full,   D::yes,  D::yes,  kState, kFull},
  {&C::no_answer,            "member_down",       W::unfit,    R::closed, D::yes,  D::yes,  kState, kNoAnswer},
  {&C::not_synced,           "member_down",       W::unfit,    R::closed, D::yes,  D::yes,  kState, kNotSynced},
  {&C::long_donor,           "member_withdrawn",  W::desynced, R::keep,   D::yes,  D::yes,  kState, kDonor},
  {&C::online_donor,         "member_withdrawn",  W::busy,     R::keep,   D::yes,  D::yes,  kState, kDonor},
  {&C::locked_by_client,     "member_withdrawn",  W::busy,     R::keep,   D::yes,  D::yes,  kState, kDonor},
  {&C::rejects_queries,      "queries_rejected",  W::unfit,    R::closed, D::yes,  D::yes,  kFault, kRejects},
  {&C::refuses_clients,      "clients_refused",   W::unfit,    R::closed, D::yes,  D::yes,  kFault, kRefuses},
  {&C::disk_full_and_behind, "member_behind",     W::unfit,    R::closed, D::yes,  D::yes,  kState, kBehind},
  {&C::desynced_and_behind,  "member_desynced",   W::unfit,    R::keep,   D::yes,  D::yes,  kState, kBehind},
  {&C::read_only_withdrawn,  "member_withdrawn",  W::unfit,    R::closed, D::yes,  D::yes,  kState, kReadOnly},
  {&C::brief_donor,          "member_withdrawn",  W::busy,     R::keep,   D::yes,  D::yes,  kState, kBriefDonor},
  {&C::drained,              "member_withdrawn",  W::leaving,  R::keep,   D::yes,  D::yes,  kState, kDraining},
  {&C::yields_readers,       "comparison_failed", W::doubted,  R::closed, D::last, D::last, kState, kDiffers},
  {&C::accounts_lost,        "accounts_lost",     W::damaged,  R::last,   D::last, D::no,   kFault},
  {&C::own_rows,             "own_rows",          W::damaged,  R::last,   D::last, D::no,   kFault},
  {&C::failed_ddl,           "comparison_failed", W::damaged,  R::last,   D::last, D::last, kFault},
  {&C::failed_alter,         "failed_alter",      W::suspect,  R::open,   D::yes,  D::yes,  kState},
  {&C::differs_from_writer,  "comparison_failed", W::doubted,  R::last,   D::last, D::last, kFault},
  {&C::comparison_failed,    "comparison_failed", W::doubted,  R::last,   D::last, D::last, kFault},
  {&C::comparison_due,       "comparison_due",    W::doubted,  R::last,   D::last, D::last, kFault},
  {&C::lacks_local_rows,     "unreplicated_tables", W::busy,   R::last,   D::yes,  D::yes,  kFault},
  {&C::disk_full,            "disk_full",         W::busy,     R::open,   D::last, D::last, kFault},
  {&C::disk_slow,            "disk_slow",         W::busy,     R::open,   D::last, D::last, kFault},
  {&C::stays_full,           "connections_full",  W::busy,     R::full,   D::last, D::last, kFault},
  {&C::stays_desynced,       "member_desynced",   W::busy,     R::open,   D::yes,  D::yes,  kFault},
  {&C::read_only,            "read_only",         W::unfit,    R::open,   D::yes,  D::yes,  kFault},
  {&C::stalled_here,         "writes_stalled",    W::unfit,    R::open,   D::yes,  D::yes,  kState},
  {&C::stalled,              "writes_stalled",    W::fit,      R::open,   D::yes,  D::yes,  kState},
  {&C::behind,               "member_behind",     W::fit,      R::open,   D::yes,  D::yes,  kState},
  {&C::overloaded,           "member_overloaded", W::fit,      R::open,   D::yes,  D::yes,  kState},
  {&C::slow_logins,          "member_overloaded", W::fit,      R::open,   D::yes,  D::yes,  kState},
  {&C::large_transaction,    "large_transaction", W::fit,      R::open,   D::yes,  D::yes,  kState},
  {&C::read_locked,          "read_locked",       W::fit,      R::open,   D::yes,  D::yes,  kState},
  {&C::quarantined,          "quarantined",       W::busy,     R::open,   D::yes,  D::yes,  kState},
  {&C::donor,                "donor",             W::busy,     R::open,   D::yes,  D::yes,  kState},
  {&C::reserve,              "reserve_writer",    W::reserve,  R::open,   D::yes,  D::yes,  kState},
});
// clang-format on

Duty duty_of(Fitness writer) {
  if (writer <= Fitness::leaving) return Duty::no;
  return writer == Fitness::fit ? Duty::yes : Duty::last;
}

Duty duty_of(Readers readers) {
  if (readers <= Readers::keep) return Duty::no;
  return readers == Readers::open ? Duty::yes : Duty::last;
}

void add_to(DutyReport& report, const DutyRow& row) {
  const std::string code(row.code);
  report.codes.insert(code);
  if (!row.is_fault) return;
  for (const auto& [name, duty] : {std::pair("writer", duty_of(row.writer)), std::pair("readers", duty_of(row.readers)),
                                   std::pair("donor", row.donor), std::pair("backup", row.backup)}) {
    if (duty == Duty::yes) continue;
    DutyLimit& limit = report.limits.try_emplace(name, DutyLimit{"last", code}).first->second;
    if (duty == Duty::no && limit.level != "no") limit = {"no", code};
  }
}

}  // namespace

Assessment assess(const Seen& seen, const Circumstances& circumstances) {
  const Conditions found = detect(seen, circumstances);
  Assessment all;
  for (const DutyRow& row : kDutyTable) {
    if (!(found.*row.condition)) continue;
    all.writer = std::min(all.writer, row.writer);
    all.readers = std::min(all.readers, row.readers);
    if (all.refusal.empty() && !row.refusal.text.empty()) {
      all.refusal = row.refusal.text;
      all.cause = row.refusal.cause;
    }
    add_to(all.report, row);
  }
  // Without a login, the watcher can neither take part in the election nor hand over.
  if (found.unchecked) all.writer = all.writer == Fitness::leaving ? Fitness::unfit : Fitness::unknown;
  if (found.overloaded && all.writer != Fitness::unfit) all.writer = Fitness::overloaded;
  // When its disk returns, a server needs a moment before it answers again.
  if (found.disk_hangs || (found.disk_slow && found.no_answer)) all.cutting = Cutting::once_replaced;
  if (found.isolated) all.cutting = Cutting::at_once;
  return all;
}

std::string duty_header(const Seen& seen) {
  std::string text = "member=" + printable(seen.answer.node_name);
  for (const std::string name : {"writer", "readers", "donor", "backup"}) {
    const auto limit = seen.duties.limits.find(name);
    text += " " + name + "=" + (limit == seen.duties.limits.end() ? "yes" : limit->second.level);
  }
  text += " codes=";
  for (const std::string& code : seen.duties.codes) text += (text.ends_with('=') ? "" : ",") + code;
  return text;
}

}  // namespace plan::watch
