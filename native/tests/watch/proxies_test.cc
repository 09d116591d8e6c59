#include "watch/writer/proxies.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

using namespace std::chrono_literals;

class ProxyChecks : public testing::Test {
 protected:
  void check(std::chrono::seconds at, const std::string& query, const char* address = "192.0.2.1") {
    now_ = Proxies::Time() + at;
    proxies_.record(address, parse_proxy_check("member=db1&" + query).value(), now_);
  }

  Proxies proxies_;
  Proxies::Time now_;
};

TEST_F(ProxyChecks, AreThoseWithAName) {
  for (const char* query : {"", "proxy", "proxy=", "myproxy=a", "proxy=\x1b"})
    EXPECT_FALSE(parse_proxy_check(query)) << query;
  EXPECT_EQ(parse_proxy_check("proxy=" + std::string(5000, '\xff')).value().name, std::string(128, '?'));
}

TEST_F(ProxyChecks, ShowWhereClientsGo) {
  check(0s, "proxy=a&route=db1");
  check(4s, "proxy=b&route=-&reaches=0");
  EXPECT_TRUE(proxies_.view(now_).route_here);
  EXPECT_FALSE(proxies_.view(now_).all_have_route);
  EXPECT_FALSE(proxies_.view(now_).cut_off);
  EXPECT_TRUE(proxies_.view(now_ + 2s).cut_off);
  EXPECT_FALSE(proxies_.view(now_ + 6s).any());
}

TEST_F(ProxyChecks, ReportOnlyAFaultThatLasts) {
  check(0s, "proxy=a&route=db2");
  check(8s, "proxy=a&route=&reaches=0&confirmed=0");
  EXPECT_EQ(proxies_.report(now_).at("a"), (ProxyReport{"writer", true}));
  check(9s, "proxy=a&route=&reaches=0&confirmed=0");
  EXPECT_EQ(proxies_.report(now_).at("a"), (ProxyReport{"no_writer", false}));
  check(10s, "proxy=a&route=db2&confirmed=0");
  EXPECT_EQ(proxies_.report(now_).at("a").state, "fallback");
  EXPECT_EQ(proxies_.report(now_ + 23h).at("a"), (ProxyReport{"silent", true}));
  EXPECT_TRUE(proxies_.report(now_ + 25h).empty());
}

TEST_F(ProxyChecks, CountThoseThatReachThisMember) {
  check(0s, "proxy=a");
  check(4s, "proxy=b", "192.0.2.2");
  EXPECT_EQ(proxies_.view(now_).reaching, 2U);
  EXPECT_FALSE(proxies_.view(now_).some_missing);
  EXPECT_EQ(proxies_.view(now_ + 2s).reaching, 1U);
  EXPECT_TRUE(proxies_.view(now_ + 2s).some_missing);
  EXPECT_EQ(proxies_.addresses(now_ + 1h).size(), 2U);
}

TEST_F(ProxyChecks, ReportAPortThatStaysFull) {
  check(0s, "proxy=a&free=1");
  check(3s, "proxy=a&free=0");
  EXPECT_FALSE(proxies_.report(now_).at("a").full);
  check(4s, "proxy=a&free=10&read_free=0");
  EXPECT_TRUE(proxies_.report(now_).at("a").full);
  EXPECT_FALSE(proxies_.report(now_ + 1min).at("a").full);
}

TEST_F(ProxyChecks, EndWhenTheProxyItselfSignsOff) {
  check(0s, "proxy=a");
  check(1s, "proxy=a&removed=1", "192.0.2.9");
  EXPECT_EQ(proxies_.report(now_).size(), 1U);
  check(2s, "proxy=a&removed=1");
  EXPECT_TRUE(proxies_.report(now_).empty());
}

TEST_F(ProxyChecks, HaveALimit) {
  for (int i = 0; i < 300; ++i) check(std::chrono::seconds(i), "proxy=" + std::to_string(i));
  EXPECT_EQ(proxies_.report(now_).size(), Proxies::kMaxProxies);
  EXPECT_FALSE(proxies_.report(now_).contains("0"));
}

}  // namespace
}  // namespace plan::watch
