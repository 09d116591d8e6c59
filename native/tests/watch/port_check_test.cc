#include "watch/health/port_check.h"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include "transport/client.h"
#include "watch/health/health_server.h"
#include "watch/system/ip_address.h"

namespace plan::watch {
namespace {

constexpr const char* kLoopback = "127.0.0.1";

int unused_port() { return local_end(listen_for_knocks(kLoopback, 0).get()).port; }

// A knock that goes to another port stands for one that a firewall drops.
bool is_closed_with(const std::string& status, bool comes_through, const std::string& own = kLoopback) {
  transport::initialize();
  const Descriptor elsewhere = listen_for_knocks(kLoopback, 0);
  const int port = unused_port();
  Knocker knocker(comes_through ? port : local_end(elsewhere.get()).port);
  Seen seen;
  seen.answer.cluster_status = status;
  const auto answer = [&](const HealthServer::Request& request) {
    return knocker.answer(seen, request.peer, request.path.substr(kKnockPath.size()));
  };
  const auto health = HealthServer::listen(0, answer, kLoopback);
  return is_ist_port_closed({own, {"127.0.0.2", kLoopback}, port}, (*health)->port());
}

TEST(PortCheck, IsClosedOnlyIfAPrimaryMemberHasTriedInVain) {
  EXPECT_TRUE(is_closed_with("Primary", false));
  EXPECT_FALSE(is_closed_with("Primary", true));
  EXPECT_FALSE(is_closed_with("non-Primary", false));
  EXPECT_FALSE(is_closed_with("Primary", false, "127.0.0.3"));  // as behind NAT
}

TEST(PortCheck, TakesTheAnswerOfAnOlderWatcherForNoTry) {
  transport::initialize();
  const auto health = HealthServer::listen(
      0,
      [](const auto&) {
        return Availability{true, "synced"};
      },
      kLoopback);
  EXPECT_FALSE(is_ist_port_closed({kLoopback, {kLoopback}, unused_port()}, (*health)->port()));
}

TEST(PortCheck, ReadsTheAddressesUnlessThePortIsMoved) {
  const auto with = [](const std::string& option) {
    return joiner_addresses({"--wsrep_node_address=[fd00::1]",
                             "--wsrep_cluster_address=gcomm://[fd00::1],[fd00::2]:4567,db3?pc.wait_prim=no", option});
  };
  const auto found = with("--wsrep_provider_options=gcache.size=1G").value_or(JoinerAddresses{});
  EXPECT_EQ(found.own, "fd00::1");
  EXPECT_EQ(found.peers, (std::vector<std::string>{"fd00::2", "db3"}));
  EXPECT_FALSE(with("--wsrep_provider_options=ist.recv_addr=10.0.0.1"));
  EXPECT_FALSE(with("--loose-wsrep-provider-ist-recv-addr=10.0.0.1"));
  EXPECT_FALSE(with("--wsrep-node-address=10.0.0.1:5567"));
}

// Linux drops the attempts that a full backlog has no room for.
TEST(TransferPort, ShowsAConnectionThatIsNotAnswered) {
  const Descriptor listener = listen_for_knocks(kLoopback, 0);
  const int port = local_end(listener.get()).port;
  ASSERT_EQ(::listen(listener.get(), 0), 0);
  const Descriptor first = knock(kLoopback, port);
  ASSERT_TRUE(await_knock(listener, std::chrono::seconds(30)));
  EXPECT_EQ(awaited_joiner(::getpid(), port), std::nullopt);
  const Descriptor second = knock(kLoopback, port);
  EXPECT_EQ(awaited_joiner(::getpid(), port), kLoopback);
  EXPECT_EQ(awaited_joiner(::getpid(), port - 1), std::nullopt);
}

}  // namespace
}  // namespace plan::watch
