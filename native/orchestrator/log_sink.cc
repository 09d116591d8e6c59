#include "orchestrator/log_sink.h"

#include <sys/stat.h>
#include <sys/uio.h>
#include <syslog.h>
#include <unistd.h>

#include <cstdlib>
#include <iostream>

#include <systemd/sd-journal.h>

#include "base/assert.h"
#include "base/printable.h"

namespace plan::orchestrator {

namespace {

int priority(LogLevel level) { return static_cast<int>(level); }
static_assert(static_cast<int>(LogLevel::error) == LOG_ERR && static_cast<int>(LogLevel::debug) == LOG_DEBUG);

std::string_view prefix(LogLevel level) {
  switch (level) {
    case LogLevel::emergency: return "emergency: ";
    case LogLevel::alert: return "alert: ";
    case LogLevel::critical: return "critical: ";
    case LogLevel::error: return "error: ";
    case LogLevel::warning: return "warning: ";
    case LogLevel::notice: return "notice: ";
    case LogLevel::info: return "";
    case LogLevel::debug: return "debug: ";
  }
  PLAN_ASSERT(false);
  return "";
}

// Continuation lines are indented, so that text from others cannot pass for a record of its own.
std::string message_of(const LogRecord& record) {
  std::string_view rest = record.message;
  while (rest.ends_with('\n')) rest.remove_suffix(1);
  std::string message;
  for (auto end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
    message += printable(rest.substr(0, end)) + "\n  ";
    rest.remove_prefix(end + 1);
  }
  return message + printable(rest);
}

bool send_to_journal(const LogRecord& record) {
  std::vector<std::string> fields = journal_fields(record);
  std::vector<iovec> vectors;
  for (auto& field : fields) vectors.push_back({field.data(), field.size()});
  return sd_journal_sendv(vectors.data(), static_cast<int>(vectors.size())) == 0;
}

}  // namespace

bool is_journal(std::string_view journal_stream, int descriptor) {
  struct stat status {};
  if (journal_stream.empty() || ::fstat(descriptor, &status) != 0) return false;
  return journal_stream == std::to_string(status.st_dev) + ":" + std::to_string(status.st_ino);
}

std::vector<std::string> journal_fields(const LogRecord& record) {
  std::vector<std::string> fields{"PRIORITY=" + std::to_string(priority(record.level)),
                                  "MESSAGE=" + message_of(record),
                                  "SYSLOG_IDENTIFIER=plan-orchestrator"};
  const auto add = [&fields](std::string_view name, const std::string& value) {
    if (!value.empty()) fields.push_back(std::string(name) + "=" + printable(value));
  };
  add("PLAN_EVENT", record.event);
  add("PLAN_CERTNAME", record.certname);
  add("PLAN_RESOURCE", record.resource);
  add("PLAN_CLUSTER", record.cluster);
  add("PLAN_CODE", record.code);
  add("PLAN_ADDRESS", record.address);
  add("PLAN_OPERATOR", record.by);
  add("PLAN_INPUT", record.input);
  return fields;
}

std::string text_line(const LogRecord& record) { return std::string(prefix(record.level)) + message_of(record) + '\n'; }

LogSink standard_error_sink() {
  const char* stream = std::getenv("JOURNAL_STREAM");
  const bool journal = stream != nullptr && is_journal(stream, STDERR_FILENO);
  return [journal](const LogRecord& record) {
    if (journal && send_to_journal(record)) return;
    std::cerr << text_line(record) << std::flush;
  };
}

}  // namespace plan::orchestrator
