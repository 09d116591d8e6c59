// Holds back the next statement of a client, so that its session cannot begin a transaction between the check that it
// has none and its KILL. MariaDB has no statement that does both at once.
//
// A session waits in poll(2), which ignores less data than the socket's SO_RCVLOWAT. This class raises that mark on
// its own copy of the server's descriptor, and reads no data. The copy needs pidfd_getfd(2), of Linux 5.6; without it,
// `hold` does nothing.
#pragma once

#include <map>
#include <set>
#include <string>

#include "base/descriptor.h"

namespace plan::watch {

class ClientSockets {
 public:
  // The connections of this process from these IP addresses to this port; 0: to any port
  ClientSockets(int pid, int port, const std::set<std::string>& peers);
  // Releases all of them, also those that a killed watcher has left held.
  ~ClientSockets();
  ClientSockets(const ClientSockets&) = delete;
  ClientSockets& operator=(const ClientSockets&) = delete;

  // `peer`: "ADDRESS:PORT", or "ADDRESS:" for all its connections
  void hold(const std::string& peer) const;
  void release(const std::string& peer) const;
  // Why no socket can be held; empty if they can.
  [[nodiscard]] const std::string& failure() const { return failure_; }

 private:
  void set_mark(const std::string& peer, int bytes) const;

  std::map<std::string, Descriptor> sockets_;
  std::string failure_;
};

}  // namespace plan::watch
