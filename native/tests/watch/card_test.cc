#include "watch/member/card.h"

#include <random>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace plan::watch {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// As lib/puppet_x/plan/watcher/watch_card.rb writes it.
const std::string kCard = R"({
  "format": 1, "process": {"certname": "db1.example.com", "resource": "Galera::Host[member]"}, "cluster": "cluster_1",
  "service": "mariadb.service",
  "agent": {"command": ["/usr/bin/puppet", "agent", "--onetime", "--no-daemonize", "--no-splay"], "run_lock": "/state/run.lock",
            "disabled_lock": "/state/disabled.lock", "interval": 1800},
  "orchestrator": "https://puppet.example.com:8146",
  "tls": {"certificate": "/ssl/cert.pem", "private_key": "/ssl/key.pem", "password": "/ssl/password", "ca": "/ssl/ca.pem",
          "crl": "/ssl/crl.pem", "leaf": false, "security_level": 2},
  "proxy": null})";

std::string with(const std::string& old, const std::string& other) {
  std::string text = kCard;
  const auto at = text.find(old);
  EXPECT_NE(at, std::string::npos) << old;
  return text.replace(at, old.size(), other);
}

TEST(Card, SaysWhatIsToBeWatched) {
  const auto card = read_card(kCard);
  ASSERT_TRUE(card.ok()) << card.error().message;
  EXPECT_EQ(card->process.certname, "db1.example.com");
  EXPECT_EQ(card->process.resource, "Galera::Host[member]");
  EXPECT_EQ(card->cluster, "cluster_1");
  EXPECT_EQ(card->service, "mariadb.service");
  EXPECT_EQ(card->orchestrator, "https://puppet.example.com:8146");
  EXPECT_EQ(card->tls.crl, "/ssl/crl.pem");
  EXPECT_EQ(card->tls.security_level, 2);
  EXPECT_FALSE(card->proxy);
  EXPECT_THAT(card->agent.command, ElementsAre("/usr/bin/puppet", "agent", "--onetime", "--no-daemonize", "--no-splay"));
  EXPECT_EQ(card->agent.interval, std::chrono::seconds(1800));
}

TEST(Card, KnowsWhatPuppetDoesWithoutRevocation) {
  const auto card = read_card(with(R"("crl": "/ssl/crl.pem", "leaf": false)", R"("crl": null, "leaf": true)"));
  ASSERT_TRUE(card.ok());
  EXPECT_EQ(card->tls.crl, "");
  EXPECT_EQ(card->tls.revocation, transport::Revocation::leaf);
}

TEST(Card, HasTheStandbysWithTheirProxies) {
  const auto card = read_card(with(R"("proxy": null)", R"("failover": {"store_file": "/store", "declared": true,
    "standbys": [{"url": "https://b", "proxy": null}, {"url": "https://c", "proxy": {"host": "px", "port": 3128}}]})"));
  ASSERT_TRUE(card.ok()) << card.error().message;
  ASSERT_EQ(card->failover.standbys.size(), 2U);
  EXPECT_EQ(card->failover.standbys[0].url, "https://b");
  EXPECT_FALSE(card->failover.standbys[0].proxy);
  EXPECT_TRUE(card->failover.standbys[1].proxy);
  EXPECT_EQ(card->failover.store_file, "/store");
  EXPECT_TRUE(card->failover.declared);
  EXPECT_FALSE(read_card(with(R"("proxy": null)", R"("failover": {"store_file": "/store", "standbys": [7]})")).ok());
}

TEST(Card, HasTheProxyWithItsPassword) {
  const auto card = read_card(with(R"("proxy": null)", R"("proxy": {"host": "px", "port": 3128, "user": "u", "password": null})"));
  ASSERT_TRUE(card.ok());
  ASSERT_TRUE(card->proxy);
  EXPECT_EQ(card->proxy->port, 3128);
  EXPECT_EQ(card->proxy->user, "u");
  EXPECT_EQ(card->proxy->password, "");
}

TEST(Card, BelievesNoInterval) {
  EXPECT_EQ(read_card(with("1800", "0"))->agent.interval, std::chrono::seconds(60));
  EXPECT_EQ(read_card(with("1800", "99999999999"))->agent.interval, std::chrono::seconds(86'400));
}

TEST(Card, NamesWhatIsWrong) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {with(R"("cluster": "cluster_1")", R"("cluster": "")"), "cluster"},
      {with(R"("certificate")", R"("certificat")"), "tls.certificate"},
      {with(R"("proxy": null)", R"("proxy": {"host": "px", "port": 99999})"), "proxy.port"},
      {with(R"("/usr/bin/puppet")", R"("puppet")"), "agent.command"},
      {with(R"(["/usr/bin/puppet", "agent")", R"([1, "agent")"), "agent.command"},
      {kCard.substr(0, 100), "JSON"},
  };
  for (const auto& [text, name] : cases) {
    const auto card = read_card(text);
    ASSERT_FALSE(card.ok()) << text;
    EXPECT_THAT(card.error().message, HasSubstr(name));
  }
}

// A file that a full disk cut short, or that somebody edited, is an error and no crash.
TEST(Card, ReadsWhateverAFileHolds) {
  std::mt19937 random(1);
  for (int i = 0; i < 5000; ++i) {
    std::string text = kCard;
    for (int changes = 0; changes < 3; ++changes) text[random() % text.size()] = static_cast<char>(random() % 256);
    if (i % 3 == 0) text.resize(random() % text.size());
    const auto card = read_card(text);
    EXPECT_TRUE(card.ok() || !card.error().message.empty()) << text;
  }
}

}  // namespace
}  // namespace plan::watch
