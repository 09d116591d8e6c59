#include "watch/duties/trouble.h"

#include <algorithm>

namespace plan::watch {
namespace {

bool may_use_write_port(const LockSuspect& session, const Circumstances& circumstances) {
  if (!session.addresses) return true;
  return std::ranges::any_of(*session.addresses, [&](const std::string& address) {
    return !circumstances.proxies || circumstances.proxies->contains(address);
  });
}

// A parallel dump leaves its lock with an idle session and reads with others, so a client's whole account counts. A
// dump is nearly always inside a statement, and a pool that only pings nearly never. Beside such a pool, a session
// outside of the write port that has fallen idle has most likely forgotten the lock.
bool is_client_lock(const LockSuspects& suspects, const Circumstances& circumstances) {
  const auto is_client = [&](const LockSuspect& one) { return may_use_write_port(one, circumstances); };
  const bool seems_forgotten =
      std::ranges::any_of(suspects, [&](const LockSuspect& one) { return !is_client(one) && one.fell_idle; });
  return std::ranges::any_of(suspects, [&](const LockSuspect& one) {
    return is_client(one) && (one.account_busy || (!one.account_idle && !seems_forgotten));
  });
}

}  // namespace

bool is_held_by_disk(const Seen& seen) {
  return seen.disk_hangs || (seen.disk_stuck && seen.slow_disk && seen.silence && seen.silence->hangs);
}

Trouble diagnose(const Seen& seen, const Circumstances& circumstances) {
  if (seen.isolated) return Trouble::isolated;
  if (is_held_by_disk(seen) && circumstances.has_no_successor) return Trouble::overloaded;
  if (seen.disk_hangs) return Trouble::disk_hangs;
  // Statements that take all threads of the pool look like a deadlock. One move tells the two apart.
  if (seen.silence) return seen.silence->hangs && !circumstances.has_displaced ? Trouble::hangs : Trouble::overloaded;
  if (seen.writes_stalled && seen.full_disk) return Trouble::stalled_here;
  if (seen.answer.local_state != "Donor/Desynced") return Trouble::none;
  if (is_client_lock(seen.lock_suspects, circumstances)) return Trouble::client_lock;
  return seen.writes_stalled ? Trouble::stalled_here : Trouble::none;
}

}  // namespace plan::watch
