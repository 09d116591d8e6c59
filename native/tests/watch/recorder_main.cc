// watch-recorder PID CARDS FILE: polls a real server as a watcher does, and writes a recording until its input ends.
// Each line of input says that the trouble begins or ends. tools/test-writer runs it.
#include <fstream>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

#include <poll.h>
#include <unistd.h>

#include <boost/json/serialize.hpp>

#include "recorded_poll.h"
#include "watch/sql/database.h"
#include "watch/sql/lock_survey.h"
#include "watch/symptom_probes.h"
#include "watch/system/server_socket.h"

namespace plan::watch {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

class Recorder {
 public:
  Recorder(int pid, std::string cards) : pid_(pid), database_(std::move(cards)) {}

  RecordedPoll take_poll() {
    RecordedPoll poll;
    poll.answer = database_.ask(pid_, false, is_urgent());
    const auto now = Clock::now();
    poll.time = std::chrono::duration_cast<milliseconds>(now - began_);
    poll.connected = database_.descriptor() >= 0;
    const auto cpu = cpu_time_of(pid_);
    poll.ran = std::exchange(cpu_, cpu) != cpu;
    if (poll.answer.port != 0) port_ = poll.answer.port;
    poll.replied = probes_.serves_clients(port_);
    poll.waits = probes_.disk();
    poll.links = probes_.peers(2).value();
    isolation_.is_isolated(poll.answer, {}, probes_.peers, now);
    if (poll.answer.sql == Sql::ok) poll.survey = survey_if_due(poll.answer, now);
    return poll;
  }

  [[nodiscard]] bool is_urgent() const { return isolation_.is_in_doubt(Clock::now()); }

 private:
  // As often as the Prober, but in this thread. Only a server that answers is asked, and only briefly.
  std::optional<LockSurvey> survey_if_due(const Answer& answer, Clock::time_point now) {
    if (std::exchange(state_, answer.local_state) == answer.local_state && now < next_survey_) return std::nullopt;
    next_survey_ = now + std::chrono::seconds(4);
    Session root(now + milliseconds(300));
    std::vector<Login> logins{{"root"}};
    return root.connect(server_socket(pid_).value(), logins).ok() ? survey_locks(root, pid_) : std::nullopt;
  }

  const int pid_;
  const Clock::time_point began_ = Clock::now();
  Database database_;
  ClientTraffic traffic_;
  GaleraLinks links_;
  const SymptomMeter::Probes probes_ = symptom_probes(pid_, traffic_, links_);
  IsolationMeter isolation_;
  std::chrono::nanoseconds cpu_{};
  int port_ = 0;
  std::optional<std::string> state_;
  Clock::time_point next_survey_{};
};

void record(Recorder& recorder, std::ostream& file) {
  boost::json::object last;
  bool in_trouble = false;
  for (int count = 1;; ++count) {
    RecordedPoll poll = recorder.take_poll();
    poll.in_trouble = in_trouble;
    boost::json::object changes;
    for (const auto& field : fields_of(poll)) {
      if (!last.contains(field.key()) || last.at(field.key()) != field.value()) changes[field.key()] = field.value();
      last[field.key()] = field.value();
    }
    file << boost::json::serialize(changes) << '\n';
    if (count == 2) std::cout << "ready" << std::endl;
    pollfd input{STDIN_FILENO, POLLIN, 0};
    if (::poll(&input, 1, recorder.is_urgent() ? 200 : 1000) == 0) continue;
    if (char byte = 0; ::read(STDIN_FILENO, &byte, 1) != 1) return;
    in_trouble = !in_trouble;
  }
}

}  // namespace
}  // namespace plan::watch

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (words.size() != 3) return 2;
  plan::watch::Recorder recorder(std::stoi(words[0]), words[1]);
  std::ofstream file(words[2]);
  plan::watch::record(recorder, file);
  return file.flush() ? 0 : 1;
}
