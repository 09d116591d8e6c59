#include "watch/writer/writer_term.h"

#include <fstream>
#include <utility>

namespace plan::watch {

WriterTerm::WriterTerm(std::string file, RunSql run) : file_(std::move(file)), run_(std::move(run)) {
  std::ifstream saved(file_);
  open_ = static_cast<bool>(saved >> pid_ >> last_other_id_);
  for (std::string address; saved >> address;) proxies_.insert(address);
  if (open_) const ClientSockets released(pid_, port_, proxies_);
}

void WriterTerm::set_open(bool open) {
  open_ = open;
  if (!open) {
    proxies_.clear();
    last_other_id_ = 0;
  }
  std::ofstream saved(file_, std::ios::trunc);
  if (open) saved << pid_ << ' ' << last_other_id_;
  for (const auto& address : proxies_) saved << ' ' << address;
  if (!saved.flush()) say(Level::warning, "cannot write " + file_);
}

void WriterTerm::prepare(int pid, int port, const ProxyView& proxies) {
  if (port != 0) port_ = port;
  if (pid != 0 && std::exchange(pid_, pid) != pid) {
    sessions_.reset();
    set_open(false);
  }
  const auto known = proxies_.size();
  if (known < Proxies::kMaxProxies) proxies_.insert(proxies.addresses.begin(), proxies.addresses.end());
  if (open_ && proxies_.size() != known) set_open(true);
}

void WriterTerm::follow(const Election& election, const Election::Input& input,
                        const std::optional<WriterRow>& wanted) {
  const std::string& holder = input.row.writer.node;
  if (!open_ && holder == input.self.node && election.role() != Role::former) {
    set_open(true);
  } else if (!open_ && wanted && wanted->writer == input.self) {
    // Proxies that have fallen back to this member have sessions here already.
    const auto rows = run_("SHOW GLOBAL STATUS LIKE 'Connections'").rows;
    last_other_id_ = rows.empty() || input.proxies.route_here ? 0 : integer_of(rows.front().at(1));
  } else if (open_ && wanted && wanted->writer.node.empty()) {
    set_open(false);
  } else if (open_ && !holder.empty() && holder != input.self.node) {
    // A proxy's close may never arrive.
    if (proxies_.empty() || sessions().close_all()) set_open(false);
  }
  // Before the row is vacated, since the server may stop then.
  if (!election.hands_over() || !open_) {
    sessions_.reset();
    plugin_.unload();
  }
}

WriterSessions& WriterTerm::sessions() {
  if (!sessions_) sessions_.emplace(run_, plugin_, pid_, port_, last_other_id_);
  sessions_->add_proxies(proxies_);
  return *sessions_;
}

std::vector<AwaitedSession> WriterTerm::awaited() const {
  return sessions_ ? sessions_->awaited() : std::vector<AwaitedSession>{};
}

}  // namespace plan::watch
