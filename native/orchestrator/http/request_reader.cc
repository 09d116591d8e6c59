#include "orchestrator/http/request_reader.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

namespace plan::orchestrator::http {

namespace {

using HeadParser = boost::beast::http::request_parser<boost::beast::http::empty_body>;
using boost::beast::http::field;

constexpr std::size_t kBodyReserve = 64 * 1024;  // a larger body gets its memory as it arrives

Error malformed(const std::string& what) { return {"malformed", "invalid HTTP request: " + what}; }

Error over_limit(const char* code, const std::string& what, std::size_t bytes) {
  return {code, what + " is larger than " + std::to_string(bytes) + " bytes"};
}

// A bare LF counts too, so that Beast refuses such a request at once and its client does not wait for the deadline.
bool has_empty_line(std::string_view text) {
  return text.find("\n\r\n") != std::string_view::npos || text.find("\n\n") != std::string_view::npos;
}

// Returns the size of the head with which `text` begins.
Result<std::size_t> parse_head(HeadParser& parser, std::string_view text, const RequestLimits& limits) {
  parser.header_limit(static_cast<std::uint32_t>(limits.header_bytes));
  parser.body_limit(limits.body_bytes);
  boost::system::error_code failed;
  try {
    const std::size_t size = parser.put(boost::asio::buffer(text), failed);
    if (!failed) return size;
  } catch (const std::length_error&) {  // Beast throws for a field of 64 KiB, which a large header_bytes admits
    return Error{"header_too_large", "a header field has 64 KiB or more"};
  }
  if (failed == boost::beast::http::error::body_limit) return over_limit("too_large", "the body", limits.body_bytes);
  return malformed(failed.message());
}

// What Beast accepts and the daemon must not.
std::optional<Error> check_head(const HeadParser::value_type& request, const RequestLimits& limits) {
  if (request.target().size() > limits.target_bytes) {
    return over_limit("target_too_long", "the target", limits.target_bytes);
  }
  if (std::cmp_greater(std::distance(request.begin(), request.end()), limits.header_fields)) {
    return Error{"header_too_large", "the header has too many fields"};
  }
  // Beast has no limit for chunk extensions, and takes a Content-Length that follows "Transfer-Encoding: gzip".
  if (request.count(field::transfer_encoding) > 0) return malformed("Transfer-Encoding is not supported");
  // The checks in cross_site.h need one value of each.
  if (request.count(field::host) != 1) return malformed("it needs exactly one Host header");
  if (request.count(field::origin) > 1) return malformed("it has two Origin headers");
  // Error messages quote the target in JSON, which must be valid UTF-8.
  if (std::ranges::any_of(request.target(), [](unsigned char c) { return c > 0x7f; })) {
    return malformed("its target is not percent-encoded");
  }
  return std::nullopt;
}

RequestHead head_of(const HeadParser& parser) {
  const auto& request = parser.get();
  RequestHead head;
  head.method = request.method_string();
  head.target = request.target();
  head.host = request[field::host];
  for (const auto& one : request) {
    if (one.name() == field::origin) head.origin = one.value();
    // A script may repeat it, as curl does with two -H. The last one counts.
    if (one.name() == field::content_type) head.content_type = one.value();
  }
  head.content_length = parser.content_length().value_or(0);
  // A client of HTTP/1.0 gets one answer, and no interim one.
  const bool http11 = request.version() == 11;
  head.keep_alive = http11 && parser.keep_alive();
  head.expects_continue = http11 && boost::beast::iequals(request[field::expect], "100-continue");
  return head;
}

}  // namespace

RequestReader::State RequestReader::feed(std::string_view bytes) {
  PLAN_ASSERT(state_ != State::complete && state_ != State::refused);
  bytes_.append(bytes);
  if (state_ == State::body) return state_ = feed_body();
  return bytes_.empty() ? State::empty : feed_head();
}

// Beast gets the head in one piece. Its header_limit starts again with each call and after the request line, so it
// would depend on how the bytes arrive.
RequestReader::State RequestReader::feed_head() {
  const std::string_view allowed(bytes_.data(), std::min(bytes_.size(), limits_->header_bytes));
  if (!has_empty_line(allowed.substr(searched_))) {
    if (allowed.size() == limits_->header_bytes) {
      return refuse(over_limit("header_too_large", "the header", limits_->header_bytes));
    }
    searched_ = std::max<std::size_t>(allowed.size(), 2) - 2;
    return state_ = State::head;
  }
  HeadParser parser;
  const auto size = parse_head(parser, allowed, *limits_);
  if (!size) return refuse(size.error());
  if (auto wrong = check_head(parser.get(), *limits_)) return refuse(std::move(*wrong));
  head_ = head_of(parser);
  std::string body;
  body.reserve(std::min(head_.content_length, kBodyReserve));
  body.append(bytes_, *size);
  bytes_ = std::move(body);
  return state_ = feed_body();
}

RequestReader::State RequestReader::feed_body() {
  if (bytes_.size() > head_.content_length) {
    return refuse(malformed("data follows the request; pipelined requests are not supported"));
  }
  return bytes_.size() == head_.content_length ? State::complete : State::body;
}

RequestReader::State RequestReader::refuse(Error error) {
  refusal_ = std::move(error);
  bytes_ = {};
  return state_ = State::refused;
}

}  // namespace plan::orchestrator::http
