#include "transport/plain_http.h"

#include <memory>

#include <curl/curl.h>

namespace plan::transport {

bool answers_ok(const std::string& url, std::chrono::milliseconds timeout) {
  // The handle is kept for its cache of host names.
  thread_local const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle(curl_easy_init(), &curl_easy_cleanup);
  CURL* request = handle.get();
  if (request == nullptr || !url.starts_with("http://")) return false;
  curl_easy_setopt(request, CURLOPT_URL, url.c_str());
  curl_easy_setopt(request, CURLOPT_PROXY, "");
  curl_easy_setopt(request, CURLOPT_NOBODY, 1L);
  curl_easy_setopt(request, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(request, CURLOPT_TIMEOUT_MS, static_cast<long>(timeout.count()));
  long status = 0;
  if (curl_easy_perform(request) == CURLE_OK) curl_easy_getinfo(request, CURLINFO_RESPONSE_CODE, &status);
  return status == 200;
}

}  // namespace plan::transport
