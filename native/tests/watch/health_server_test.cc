#include "watch/health/health_server.h"

#include <atomic>
#include <chrono>
#include <string>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/descriptor.h"

namespace plan::watch {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

class Client {
 public:
  explicit Client(std::uint16_t port) : socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(socket_.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
    const timeval patience{.tv_sec = 20, .tv_usec = 0};
    ::setsockopt(socket_.get(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  }
  void send(const std::string& text) const { EXPECT_TRUE(try_send(text)); }
  [[nodiscard]] bool try_send(const std::string& text) const {
    return ::send(socket_.get(), text.data(), text.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(text.size());
  }
  void stop_sending() const { EXPECT_EQ(::shutdown(socket_.get(), SHUT_WR), 0); }
  // Everything until the server closes; a connection that is reset is an error.
  [[nodiscard]] std::string receive() const {
    std::string all;
    std::array<char, 1024> data{};
    ssize_t count = 0;
    while ((count = ::recv(socket_.get(), data.data(), data.size(), 0)) > 0) all.append(data.data(), static_cast<std::size_t>(count));
    EXPECT_EQ(count, 0);
    return all;
  }

 private:
  Descriptor socket_;
};

TEST(HealthServer, ListensOnlyOnItsAddress) {
  const auto ask = [](const HealthServer::Request&) { return Availability{}; };
  const auto first = HealthServer::listen(0, ask, "127.0.0.2");
  ASSERT_TRUE(first.ok());
  EXPECT_TRUE(HealthServer::listen((*first)->port(), ask, "127.0.0.3").ok());
  EXPECT_FALSE(HealthServer::listen((*first)->port(), ask, "127.0.0.2").ok());
  EXPECT_THAT(HealthServer::listen(0, ask, "db1").error().message, HasSubstr("not an IP address"));
}

class HealthServerTest : public testing::Test {
 protected:
  [[nodiscard]] std::string ask(const std::string& request) const {
    const Client client(server_->port());
    client.send(request);
    return client.receive();
  }

  std::atomic<bool> available_ = true;
  std::unique_ptr<HealthServer> server_ = *HealthServer::listen(0, [this](const HealthServer::Request&) {
    return Availability{available_, available_ ? "It is synced." : "It is not synced."};
  });
};

TEST_F(HealthServerTest, AnswersAsClustercheckDoes) {
  EXPECT_EQ(ask("GET / HTTP/1.1\r\nHost: db1:9200\r\nUser-Agent: curl/7.88.1\r\nAccept: */*\r\n\r\n"),
            "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nConnection: close\r\nCache-Control: no-store\r\n"
            "Content-Length: 15\r\n\r\nIt is synced.\r\n");
  available_ = false;
  EXPECT_THAT(ask("GET / HTTP/1.0\r\n\r\n"), StartsWith("HTTP/1.1 503 Service Unavailable\r\n"));
}

TEST_F(HealthServerTest, TakesWhatLoadBalancersSend) {
  for (const char* request : {"OPTIONS / HTTP/1.0\r\n\r\n",                      // HAProxy's option httpchk
                              "OPTIONS * HTTP/1.1\r\nHost: db\r\n\r\n",
                              "GET /master?x=1 HTTP/1.0\r\nUser-Agent: KeepAliveClient\r\n\r\n",
                              "GET / HTTP/1.0\n\n",                              // typed into netcat
                              "GET /\r\n",                                       // F5's default
                              "GET /",
                              "",
                              "POST / HTTP/1.1\r\nContent-Length: 4\r\n\r\nping"}) {
    EXPECT_THAT(ask(request), StartsWith("HTTP/1.1 200 OK\r\n")) << request;
  }
}

TEST_F(HealthServerTest, AnswersAClientThatClosesItsSendingSideAtOnce) {
  const Client client(server_->port());
  client.stop_sending();
  EXPECT_THAT(client.receive(), StartsWith("HTTP/1.1 200 OK\r\n"));
}

TEST_F(HealthServerTest, PassesOnTheAddressOfTheClient) {
  server_ = *HealthServer::listen(0, [](const HealthServer::Request& one) { return Availability{true, "<" + one.peer + ">"}; });
  EXPECT_THAT(ask("GET / HTTP/1.0\r\n\r\n"), HasSubstr("<127.0.0.1>"));
}

TEST_F(HealthServerTest, PassesThePathOn) {
  server_ = *HealthServer::listen(0, [](const HealthServer::Request& one) { return Availability{true, "<" + std::string(one.path) + ">"}; });
  for (const char* request : {"GET /writer HTTP/1.1\r\n\r\n", "OPTIONS /writer/ HTTP/1.0\n", "GET  /writer?from=/lb HTTP/1.0\n",
                              "GET http://db1:9200/writer HTTP/1.1\n", "GET /writer\r\n"}) {
    EXPECT_THAT(ask(request), HasSubstr("</writer>")) << request;
  }
  for (const char* request : {"\n", "GET\nReferer: /writer\n", "GET / HTTP/1.0\n", "GET http://db1 HTTP/1.0\n"}) {
    EXPECT_THAT(ask(request), HasSubstr("<>")) << request;
  }
}

TEST_F(HealthServerTest, PassesTheQueryOnAndSendsTheState) {
  server_ = *HealthServer::listen(0, [](const HealthServer::Request& one) {
    return Availability{.text = one.complete ? "complete" : "late", .state = "<" + std::string(one.query) + ">"};
  });
  EXPECT_THAT(ask("GET /writer?proxy=a&route= HTTP/1.0\r\n"), HasSubstr("\r\nGalera-State: <proxy=a&route=>\r\n"));
  EXPECT_THAT(ask("GET /writer HTTP/1.0\r\nReferer: /?proxy=a\r\n"), HasSubstr("<>"));
  EXPECT_THAT(ask("GET /writer?pro"), testing::AllOf(HasSubstr("<>"), HasSubstr("late")));
}

TEST_F(HealthServerTest, GivesNoBodyToHead) {
  const std::string answer = ask("HEAD / HTTP/1.1\r\nHost: db1\r\n\r\n");
  EXPECT_THAT(answer, HasSubstr("Content-Length: 15\r\n"));
  EXPECT_TRUE(answer.ends_with("\r\n\r\n"));
}

TEST_F(HealthServerTest, LetsSlowClientsKeepNobodyWaiting) {
  std::vector<std::unique_ptr<Client>> slow;
  for (int i = 0; i < 150; ++i) {
    slow.push_back(std::make_unique<Client>(server_->port()));
    if (i % 2 == 0) slow.back()->send("GET / HT");
  }
  const auto begin = std::chrono::steady_clock::now();
  EXPECT_THAT(ask("GET / HTTP/1.1\r\n\r\n"), StartsWith("HTTP/1.1 200 OK"));
  EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(4));
  slow.back()->send("GET / HTTP/1.1\r\n\r\n");
  EXPECT_THAT(slow.back()->receive(), StartsWith("HTTP/1.1 200 OK"));
}

// The server closes while there is more to come, so this client's kernel may say that the connection was reset.
TEST_F(HealthServerTest, ReadsNoEndlessRequest) {
  const Client client(server_->port());
  std::size_t sent = 0;
  while (sent < 100'000'000 && client.try_send(std::string(4096, 'x'))) sent += 4096;
  EXPECT_LT(sent, 100'000'000U);
}

TEST_F(HealthServerTest, SaysWhichPortIsTaken) {
  const auto second = HealthServer::listen(server_->port(), [](const HealthServer::Request&) { return Availability{}; });
  ASSERT_FALSE(second.ok());
  EXPECT_THAT(second.error().message, HasSubstr("port " + std::to_string(server_->port()) + ": Address already in use"));
}

}  // namespace
}  // namespace plan::watch
