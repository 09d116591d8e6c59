#include "language_server/messages.h"

#include <charconv>
#include <istream>
#include <ostream>

#include <boost/algorithm/string/trim.hpp>
#include <boost/json/serialize.hpp>

#include "types/text.h"

namespace plan::language_server {

namespace {

constexpr std::size_t kMaxHeaderBytes = 4096;

Error broken(std::string message) {
  return {"language_server.message", std::move(message), "each message begins with `Content-Length: BYTES` and an empty line"};
}

// Without its line end; nothing at the end of the stream.
Result<std::optional<std::string>> read_line(std::istream& stream) {
  std::string line;
  for (char next = 0; stream.get(next);) {
    if (next == '\n') {
      if (line.ends_with('\r')) line.pop_back();
      return std::optional(std::move(line));
    }
    if (line.size() == kMaxHeaderBytes) return broken("a header is longer than " + std::to_string(kMaxHeaderBytes) + " bytes");
    line += next;
  }
  if (!line.empty()) return broken("the input ends within a header");
  return std::optional<std::string>();
}

Result<std::size_t> read_length(const std::string& value) {
  std::size_t length = 0;
  const auto [end, problem] = std::from_chars(value.data(), value.data() + value.size(), length);
  if (problem != std::errc() || end != value.data() + value.size()) return broken("'" + value + "' is not a valid Content-Length");
  if (length > kMaxMessageBytes) return broken("a message has more than " + std::to_string(kMaxMessageBytes) + " bytes");
  return length;
}

bool is_utf8(const std::string& content_type) {
  const std::string type = types::ascii_downcase(content_type);
  const std::size_t charset = type.find("charset=");
  if (charset == std::string::npos) return true;
  const std::string_view name = std::string_view(type).substr(charset + 8);
  return name == "utf-8" || name == "utf8" || name == "\"utf-8\"";
}

}  // namespace

Result<std::optional<std::string>> read_message(std::istream& stream) {
  std::optional<std::size_t> length;
  for (bool first = true;; first = false) {
    Result<std::optional<std::string>> line = read_line(stream);
    if (!line) return line.error();
    if (!line->has_value()) {
      if (first) return std::optional<std::string>();
      return broken("the input ends within the headers of a message");
    }
    const std::string& header = **line;
    if (header.empty()) break;
    const std::size_t colon = header.find(':');
    if (colon == std::string::npos) return broken("a header has no colon");
    const std::string name = types::ascii_downcase(header.substr(0, colon));
    const std::string value = boost::trim_copy_if(header.substr(colon + 1), boost::is_any_of(" \t"));
    if (name == "content-length") {
      const Result<std::size_t> read = read_length(value);
      if (!read) return read.error();
      length = *read;
    } else if (name == "content-type" && !is_utf8(value)) {
      return broken("messages must be UTF-8, not '" + value + "'");
    }
  }
  if (!length) return broken("a message has no Content-Length");
  std::string body(*length, '\0');
  stream.read(body.data(), static_cast<std::streamsize>(*length));
  if (static_cast<std::size_t>(stream.gcount()) != *length) return broken("the input ends within a message");
  return std::optional(std::move(body));
}

void write_message(std::ostream& stream, const boost::json::value& message) {
  const std::string body = boost::json::serialize(message);
  stream << "Content-Length: " << body.size() << "\r\n\r\n" << body << std::flush;
}

}  // namespace plan::language_server
