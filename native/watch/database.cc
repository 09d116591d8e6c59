#include "watch/database.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <map>
#include <string>

#include <mysql.h>
#include <poll.h>
#include <unistd.h>

#include "watch/server_socket.h"
#include "watch/talk.h"

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kPatience{2};       // with a server that does not answer
constexpr std::chrono::milliseconds kNextTry{250};
constexpr std::chrono::minutes kDeniedPause{5};
constexpr const char* kStatus =
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_cluster_status', 'wsrep_local_state_comment', 'wsrep_cluster_size',"
    " 'wsrep_cluster_state_uuid', 'wsrep_last_committed')";
constexpr const char* kReadOnly = "SELECT 'read_only', @@GLOBAL.read_only";   // ten times as fast as SHOW VARIABLES
// Of a member that waits for others, answers would wait, too.
constexpr const char* kSession = "SET SESSION wsrep_sync_wait = 0";
constexpr std::string_view kNoUuid = "00000000-0000-0000-0000-000000000000";
// Where Enterprise Linux, SUSE and MariaDB's own packages have the plugins with which accounts log in. The library knows
// Debian's directory.
constexpr std::array kPlugins{"/usr/lib64/mariadb/plugin", "/usr/lib64/mysql/plugin"};
// The server answers and rejects the account, as in lib/puppet_x/galera/client.rb.
constexpr std::array<unsigned, 12> kDenied{1045, 1130, 1131, 1251, 1275, 1524, 1698, 1820, 1862, 2059, 4150, 4151};

struct Close {
  void operator()(MYSQL* connection) const { mysql_close(connection); }
};
struct FreeResult {
  void operator()(MYSQL_RES* result) const { mysql_free_result(result); }
};
using Connection = std::unique_ptr<MYSQL, Close>;
using Rows = std::map<std::string, std::string>;

bool denied(unsigned code) { return std::find(kDenied.begin(), kDenied.end(), code) != kDenied.end(); }

std::optional<std::string> text(const Rows& rows, const std::string& name) {
  const auto found = rows.find(name);
  return found == rows.end() || found->second.empty() ? std::nullopt : std::optional(found->second);
}

// The server shows "unknown" as a number below zero, or as the largest one.
std::optional<std::int64_t> number(const Rows& rows, const std::string& name) {
  const auto found = text(rows, name);
  if (!found) return std::nullopt;
  std::int64_t value = -1;
  const auto* end = found->data() + found->size();
  const auto [rest, error] = std::from_chars(found->data(), end, value);
  return error == std::errc() && rest == end && value >= 0 ? std::optional(value) : std::nullopt;
}

// The events of the library that came by then; 0: none.
int wait_for(int descriptor, int awaited, Clock::time_point until) {
  short events = 0;
  if ((awaited & MYSQL_WAIT_READ) != 0) events |= POLLIN;
  if ((awaited & MYSQL_WAIT_WRITE) != 0) events |= POLLOUT;
  pollfd one{descriptor, events, 0};
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - Clock::now()).count();
  if (::poll(&one, 1, static_cast<int>(std::max<std::int64_t>(left, 0))) <= 0) return 0;
  const bool over = (one.revents & (POLLERR | POLLHUP)) != 0;      // its next call finds that out
  return (over || (one.revents & POLLIN) != 0 ? awaited & MYSQL_WAIT_READ : 0) |
         (over || (one.revents & POLLOUT) != 0 ? awaited & MYSQL_WAIT_WRITE : 0);
}

// Rows of name and value
void add(MYSQL_RES* result, Rows& rows) {
  while (MYSQL_ROW row = mysql_fetch_row(result)) {
    if (row[0] != nullptr && row[1] != nullptr) rows[row[0]] = row[1];
  }
}

Answer read(const Rows& rows) {
  Answer answer{.sql = Sql::ok,
                .cluster_status = text(rows, "wsrep_cluster_status"),
                .local_state = text(rows, "wsrep_local_state_comment"),
                .cluster_size = number(rows, "wsrep_cluster_size"),
                .state_uuid = text(rows, "wsrep_cluster_state_uuid"),
                .seqno = number(rows, "wsrep_last_committed")};
  if (answer.state_uuid == kNoUuid) answer.state_uuid.reset();
  // MariaDB 12 has more kinds of read-only than one.
  if (const auto value = text(rows, "read_only")) answer.read_only = *value != "OFF" && *value != "0";
  return answer;
}

}  // namespace

struct Database::State {
  Connection connection;
  int pid = 0;                       // of the server that is connected, or that let nobody in
  std::string refusal;
  Clock::time_point refused{};
  std::optional<Talk<Answer>> talk;  // that is not over: the server has yet to answer
  Clock::time_point begun{};         // that talk
  Clock::duration limit = kPatience; // after which it is given up

  void hang_up();
  Talk<Answer> begin_talk();
  Answer go_on(Clock::duration patience);
  Operation<MYSQL*> log_in(const std::string& socket, bool by_option_files);
  Operation<int> ask(const char* query);
  Operation<MYSQL_RES*> take_rows();
};

Database::Database() : state_(std::make_unique<State>()) {}
Database::~Database() = default;

Operation<MYSQL*> Database::State::log_in(const std::string& socket, bool by_option_files) {
  connection.reset(mysql_init(nullptr));
  const unsigned protocol = MYSQL_PROTOCOL_SOCKET;
  mysql_optionsv(connection.get(), MYSQL_OPT_NONBLOCK, nullptr);
  mysql_optionsv(connection.get(), MYSQL_OPT_PROTOCOL, &protocol);
  for (const char* directory : kPlugins) {
    if (::access(directory, X_OK) == 0) mysql_optionsv(connection.get(), MYSQL_PLUGIN_DIR, directory);
  }
  if (by_option_files) mysql_optionsv(connection.get(), MYSQL_READ_DEFAULT_GROUP, "mysql");
  const char* user = by_option_files ? nullptr : "root";
  return {.begin = [this, user, socket](MYSQL** done) {
            return mysql_real_connect_start(done, connection.get(), "localhost", user, nullptr, nullptr, 0, socket.c_str(), 0);
          },
          .go_on = [this](MYSQL** done, int ready) { return mysql_real_connect_cont(done, connection.get(), ready); }};
}

Operation<int> Database::State::ask(const char* query) {
  return {.begin = [this, query](int* failed) { return mysql_real_query_start(failed, connection.get(), query, std::strlen(query)); },
          .go_on = [this](int* failed, int ready) { return mysql_real_query_cont(failed, connection.get(), ready); }};
}

Operation<MYSQL_RES*> Database::State::take_rows() {
  return {.begin = [this](MYSQL_RES** rows) { return mysql_store_result_start(rows, connection.get()); },
          .go_on = [this](MYSQL_RES** rows, int ready) { return mysql_store_result_cont(rows, connection.get(), ready); }};
}

Talk<Answer> Database::State::begin_talk() {
  if (!connection) {
    const auto socket = server_socket(pid);
    if (!socket) co_return Answer{.sql = Sql::none};
    for (const bool by_option_files : {false, true}) {
      Operation<MYSQL*> login = log_in(*socket, by_option_files);
      if (co_await login != nullptr) break;
      const unsigned code = mysql_errno(connection.get());
      refusal = denied(code) ? mysql_error(connection.get()) : "";
      connection.reset();
      if (!denied(code)) co_return Answer{.sql = Sql::silent};
    }
    if (!connection) {
      refused = Clock::now();
      co_return Answer{.sql = Sql::denied};
    }
    refusal.clear();
    Operation<int> session = ask(kSession);
    co_await session;                // a server without Galera does not know it
  }
  Rows rows;
  for (const char* query : {kStatus, kReadOnly}) {
    Operation<int> question = ask(query);
    const bool failed = co_await question != 0;
    Operation<MYSQL_RES*> reply = take_rows();
    const std::unique_ptr<MYSQL_RES, FreeResult> result(failed ? nullptr : co_await reply);
    if (!result || mysql_num_fields(result.get()) < 2) {
      connection.reset();
      co_return Answer{.sql = Sql::silent};
    }
    add(result.get(), rows);
  }
  co_return read(rows);
}

void Database::State::hang_up() {
  talk.reset();
  connection.reset();
}

Answer Database::State::go_on(Clock::duration patience) {
  const auto now = Clock::now();
  auto until = now + patience;
  if (!talk) {
    begun = now;
    talk.emplace(begin_talk());
  }
  while (const int awaited = talk->awaited()) {
    const int ready = wait_for(static_cast<int>(mysql_get_socket(connection.get())), awaited, until);
    if (ready == 0) return {.sql = Sql::silent};
    talk->go_on(ready);
    until = Clock::now() + kPatience;     // it works on it
  }
  Answer answer = talk->answer();
  talk.reset();
  limit = kPatience;
  return answer;
}

Answer Database::ask(int pid) {
  if (pid != state_->pid) {
    state_->hang_up();
    state_->limit = kPatience;
    retry();
    state_->pid = pid;
  }
  const auto now = Clock::now();
  if (pid == 0) return {};
  if (!state_->refusal.empty() && now < state_->refused + kDeniedPause) return {.sql = Sql::denied};
  const bool hung = state_->talk.has_value();
  const bool connected = state_->connection != nullptr;
  Answer answer = state_->go_on(hung ? Clock::duration() : kPatience);
  // Somebody may have ended the kept connection; that says nothing of the server.
  if (answer.sql == Sql::silent && connected && !state_->connection) answer = state_->go_on(kPatience);
  // One connection may stall while the server answers on all others: after an encrypted state transfer, MariaDB 11.8 sometimes
  // writes a stray TLS record to one of its first clients, or loses a packet of it.
  // Each try gets twice the time, so that a slow server can answer, and connections do not pile up at one that hangs.
  if (state_->talk && Clock::now() >= state_->begun + state_->limit) {
    state_->hang_up();
    state_->limit *= 2;
    answer = state_->go_on(kNextTry);
  }
  return answer;
}

void Database::retry() { state_->refusal.clear(); }
const std::string& Database::refusal() const { return state_->refusal; }
int Database::descriptor() const {
  return state_->connection ? static_cast<int>(mysql_get_socket(state_->connection.get())) : -1;
}

}  // namespace plan::watch
