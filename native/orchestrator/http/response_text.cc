#include "orchestrator/http/response_text.h"

#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/http/fields.hpp>

#include "orchestrator/version.h"

namespace plan::orchestrator::http {

std::string response_head(const Response& response, std::size_t length, bool keep_alive) {
  using boost::beast::http::field;
  boost::beast::http::fields head;
  head.insert(field::server, "plan-orchestrator/" + std::string(kVersion));
  head.insert("Plan-Version", kVersion);  // for the page: a reverse proxy replaces Server
  head.insert(field::content_type, response.content_type);
  head.insert("X-Content-Type-Options", "nosniff");
  head.insert(field::content_length, std::to_string(length));
  for (const auto& [name, value] : response.fields) head.insert(name, value);
  if (!response.allow.empty()) head.insert(field::allow, response.allow);
  if (response.retry_after_s) head.insert(field::retry_after, std::to_string(*response.retry_after_s));
  if (!keep_alive) head.insert(field::connection, "close");
  const boost::beast::http::fields::writer writer(head, 11, response.status);
  return boost::beast::buffers_to_string(writer.get());
}

}  // namespace plan::orchestrator::http
