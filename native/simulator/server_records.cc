// What the watchers of a small world record, and servers that crash while they still apply a row (S34, S35).
#include "simulator/servers.h"

namespace plan::simulator {

std::vector<std::string> Servers::certnames(Members those) const {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < size_; ++i) {
    if (has(those, i)) names.push_back(certname(i));
  }
  return names;
}

// Most records claim no seqno, because a change of the component usually takes none here.
std::vector<RecordedComponent> Servers::recorded_components(std::size_t i) const {
  constexpr std::int64_t kAfterAllRows = 100;
  const Server& one = all_.at(i);
  if (pair_ == 0) {
    if (one.recorded != 0) return {{0, 0, 0, certnames(one.recorded)}};
    if (watched_ != Watched::together && watched_ != Watched::alone) return {};
    return {{0, -1, 0, certnames(watched_ == Watched::together ? all() : only(i))}};
  }
  std::vector<RecordedComponent> records{{0, -1, 0, certnames(all())}};
  const bool was_in_pair = has(pair_, i) && one.applier == Server::Applier::current;
  if (was_in_pair) records.push_back({pair_from_, pair_from_, pair_from_, certnames(pair_)});
  if (synced(i) && view_ != pair_) {
    records.push_back({kAfterAllRows, -1, was_in_pair ? pair_from_ : kAfterAllRows, certnames(view_)});
  }
  return records;
}

// Galera saves the pair's view at once. A server applies it after the row, and it takes a seqno of its own.
void Servers::lose_power_in_two_steps(Members slow, bool watched) {
  const std::size_t writer = size_ - 1U;
  const std::int8_t before = acknowledged_;
  write_row(only(writer));
  all_.at(writer).left_at = acknowledged_;
  lose_power(only(writer));
  pair_ = view_;
  if (slow != pair_) pair_from_ = ++acknowledged_;
  catch_up();
  lose_power(pair_);
  for (std::size_t i = 0; i < size_; ++i) {
    if (!has(slow, i)) continue;
    all_.at(i).applier = watched ? Server::Applier::known_to_lag : Server::Applier::lags;
    all_.at(i).seqno = before;
  }
}

// This mirrors `galera-watch --await-peer`: one server that starts lets the others follow.
bool Servers::all_await_peers() const {
  for (std::size_t i = 0; i < size_; ++i) {
    if (has(view_, i) && all_.at(i).applier != Server::Applier::known_to_lag) return false;
  }
  return true;
}

// If no server has applied the row, Galera gives its seqno to the view. The row then exists on its writer alone.
void Servers::restore_pair() {
  const bool loses_row = pair_from_ < 0;
  if (loses_row) pair_from_ = acknowledged_;
  for (std::size_t i = 0; i < size_; ++i) {
    Server& one = all_.at(i);
    if (!has(pair_, i)) {
      one.other_rows = one.other_rows || loses_row;
      continue;
    }
    if (loses_row && one.applier == Server::Applier::known_to_lag)
      wrong("Galera restores a view that lacks an acknowledged row");
    one.applier = Server::Applier::current;
    one.seqno = acknowledged_;
  }
}

}  // namespace plan::simulator
