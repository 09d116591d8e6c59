// Stands in for a mariadbd, which machines that build have not: it speaks as much of the protocol as a login and the watcher's
// questions need, on a Unix socket of this process. A test says what it does.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace plan::watch {

class FakeMariadb {
 public:
  explicit FakeMariadb(const std::string& socket);
  ~FakeMariadb();
  FakeMariadb(const FakeMariadb&) = delete;
  FakeMariadb& operator=(const FakeMariadb&) = delete;

  void set(const std::string& variable, const std::string& value);
  // The rows of mysql.wsrep_cluster joined with its members. Without any, the query fails as on a locked table.
  void set_component(std::vector<std::vector<std::string>> rows);
  void refuse_with(unsigned code);         // each login; 0: none any more
  void hang(bool hangs);                   // no more answers to questions
  void lose_packets(int count);            // the next logins or queries get no answer
  void garble_next_greeting();             // it follows the header of a TLS record, which a client reads as a huge length
  void end_connections();                  // as KILL does
  [[nodiscard]] std::vector<std::string> logins() const;   // the accounts that asked to be let in

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace plan::watch
