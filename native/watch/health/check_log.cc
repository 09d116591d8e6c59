#include "watch/health/check_log.h"

#include <algorithm>
#include <system_error>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include "base/files.h"

namespace plan::watch {
namespace {

std::int64_t in_milliseconds(CheckLog::Clock::duration time) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(time).count();
}

}  // namespace

void CheckLog::record(const std::string& address, bool available, Clock::time_point now) {
  if (peers_.size() >= kMaxPeers && !peers_.contains(address)) {
    const auto older = [](const auto& one, const auto& other) { return one.second.last < other.second.last; };
    peers_.erase(std::min_element(peers_.begin(), peers_.end(), older));
  }
  Peer& peer = peers_[address];
  // Several checks of one load balancer come in bursts, so a short gap lowers the interval only by half.
  if (peer.answers > 0) peer.interval = std::max(now - peer.last, peer.interval / 2);
  if (peer.answers == 0 || peer.available != available) {
    peer = {.available = available, .since = now, .interval = peer.interval};
  }
  ++peer.answers;
  peer.last = now;
  save();
}

void CheckLog::save() {
  boost::json::array all;
  for (const auto& [address, peer] : peers_) {
    all.emplace_back(boost::json::object{{"address", address},
                                         {"available", peer.available},
                                         {"answers", peer.answers},
                                         {"since_ms", in_milliseconds(peer.since.time_since_epoch())},
                                         {"last_ms", in_milliseconds(peer.last.time_since_epoch())},
                                         {"interval_ms", in_milliseconds(peer.interval)}});
  }
  if (write_atomically(file_, boost::json::serialize(all), {.sync = Sync::none})) {
    failure_.over();
  } else {
    failure_.say(Level::warning, "cannot write " + file_ + ", so a drain does not wait for load balancers");
  }
}

}  // namespace plan::watch
