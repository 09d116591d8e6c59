#include "transport/plain_http.h"

#include <memory>

#include <curl/curl.h>

namespace plan::transport {

std::string http_url(const std::string& host, std::uint16_t port) {
  return "http://" + (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" + std::to_string(port);
}

std::optional<std::string> fetch_header(const std::string& url, const char* name, std::chrono::milliseconds timeout) {
  // The handle is kept for its cache of host names.
  thread_local const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle(curl_easy_init(), &curl_easy_cleanup);
  CURL* request = handle.get();
  if (request == nullptr || !url.starts_with("http://")) return std::nullopt;
  curl_easy_setopt(request, CURLOPT_URL, url.c_str());
  curl_easy_setopt(request, CURLOPT_PROXY, "");
  curl_easy_setopt(request, CURLOPT_NOBODY, 1L);
  curl_easy_setopt(request, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(request, CURLOPT_TIMEOUT_MS, static_cast<long>(timeout.count()));
  long status = 0;
  if (curl_easy_perform(request) == CURLE_OK) curl_easy_getinfo(request, CURLINFO_RESPONSE_CODE, &status);
  if (status != 200) return std::nullopt;
  curl_header* header = nullptr;
  return curl_easy_header(request, name, 0, CURLH_HEADER, -1, &header) == CURLHE_OK ? header->value : "";
}

}  // namespace plan::transport
