// Collects one request from the bytes of a connection; Boost.Beast parses its head. No I/O. A body needs a
// Content-Length, and nothing may follow the request before it is answered.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "orchestrator/http/limits.h"

namespace plan::orchestrator::http {

struct RequestHead {
  std::string method;
  std::string target;  // ASCII, not decoded
  std::string host;
  std::optional<std::string> origin;
  std::string content_type;  // empty if there is none
  std::size_t content_length = 0;
  bool keep_alive = true;
  bool expects_continue = false;
};

class RequestReader {
 public:
  explicit RequestReader(const RequestLimits& limits) : limits_(&limits) {}

  enum class State : std::uint8_t {
    empty,  // nothing came yet
    head,   // a part of the head is there
    body,   // the head is there, and a part of the body
    complete,
    refused,  // for ever: nobody knows where a next request would begin
  };
  State feed(std::string_view bytes);  // not when complete or refused

  [[nodiscard]] State state() const { return state_; }
  [[nodiscard]] RequestHead& head() { return head_; }   // from State::body on
  [[nodiscard]] std::string& body() { return bytes_; }  // likewise
  [[nodiscard]] const Error& refusal() const { return refusal_; }

 private:
  State feed_head();
  State feed_body();
  State refuse(Error error);

  const RequestLimits* limits_;
  State state_ = State::empty;
  std::string bytes_;         // of the head, then of the body
  std::size_t searched_ = 0;  // the head's end is not before this offset
  RequestHead head_;
  Error refusal_;
};

}  // namespace plan::orchestrator::http
