#include "transport/client.h"

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <string_view>

#include <boost/algorithm/string/trim.hpp>
#include <curl/curl.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include "base/assert.h"
#include "base/openssl.h"
#include "transport/credentials.h"
#include "transport/errors.h"
#include "transport/fork_guard.h"

namespace plan::transport {
namespace {

struct EasyDeleter {
  void operator()(CURL* easy) const { curl_easy_cleanup(easy); }
};
struct MultiDeleter {
  void operator()(CURLM* multi) const { curl_multi_cleanup(multi); }
};
struct ListDeleter {
  void operator()(curl_slist* list) const { curl_slist_free_all(list); }
};

// A server, and whether its proxy makes tunnels to it.
struct Route {
  Server server;
  enum class Way : std::uint8_t { direct, untried_proxy, proxy } way = Way::direct;
};

// libcurl reads from and writes to this; it stays where it is while the request is under way.
struct Transfer {
  std::unique_ptr<CURL, EasyDeleter> easy;
  Route* route = nullptr;
  std::string url;
  std::string request_body;
  Response response;
  std::size_t max_response_bytes = 0;
  std::array<char, CURL_ERROR_SIZE> error{};
  bool direct = true;              // not, or no longer, through the proxy
  std::string proxy_refusal = {};  // what came of it there
};

std::size_t take_body(char* data, std::size_t size, std::size_t count, void* context) {
  auto& transfer = *static_cast<Transfer*>(context);
  const std::size_t bytes = size * count;
  if (transfer.response.body.size() + bytes > transfer.max_response_bytes) return 0;   // CURLE_WRITE_ERROR
  transfer.response.body.append(data, bytes);
  return bytes;
}

std::size_t take_header(char* data, std::size_t size, std::size_t count, void* context) {
  constexpr std::string_view kName = "Plan-Store:";
  const std::string_view line(data, size * count);
  if (line.size() > kName.size() && curl_strnequal(data, kName.data(), kName.size()) != 0) {
    static_cast<Transfer*>(context)->response.store = boost::trim_copy_if(line.substr(kName.size()), boost::is_any_of(" \t\r\n"));
  }
  return size * count;
}

void require(CURLcode code) { PLAN_ASSERT(code == CURLE_OK); }
void require(CURLMcode code) { PLAN_ASSERT(code == CURLM_OK); }

// Both ends of TLS: what we show, and what we judge the server by.
struct Identity {
  Credentials credentials;
  Store authorities;
  std::optional<int> security_level;

  // libcurl would read all files for each connection, and knows neither Puppet's `leaf` nor its patience with clocks.
  [[nodiscard]] bool equip(SSL_CTX* context) const;
};

bool Identity::equip(SSL_CTX* context) const {
  if (security_level) SSL_CTX_set_security_level(context, *security_level);
  // Not as the context's own store: libcurl changes that one later, so that a chain may end below its root.
  SSL_CTX_set1_verify_cert_store(context, authorities.get());
  SSL_CTX_set1_chain_cert_store(context, authorities.get());   // completes the chain that we show
  if (SSL_CTX_use_certificate(context, credentials.certificate.get()) != 1) return false;
  for (const auto& one : credentials.chain) {
    if (SSL_CTX_add1_chain_cert(context, one.get()) != 1) return false;
  }
  return SSL_CTX_use_PrivateKey(context, credentials.key.get()) == 1;
}

// libcurl takes them for parts of a URL, and decodes them.
std::string undecoded(std::string text) {
  for (std::size_t at = 0; (at = text.find('%', at)) != std::string::npos; at += 3) text.replace(at, 1, "%25");
  return text;
}

Result<std::unique_ptr<Identity>> make_identity(const TlsSettings& tls) {
  auto credentials = read_credentials({tls.certificate, tls.private_key, tls.password});
  if (!credentials) return credentials.error();
  auto authorities = make_store(tls.ca, tls.crl, tls.revocation);
  if (!authorities) return authorities.error();
  std::unique_ptr<Identity> identity(
      new Identity{std::move(credentials).value(), std::move(authorities).value(), tls.security_level});
  ERR_clear_error();
  const std::unique_ptr<SSL_CTX, Free<SSL_CTX_free>> trial(SSL_CTX_new(TLS_client_method()));
  if (identity->equip(trial.get())) return identity;
  const std::string why = openssl_words(ERR_peek_error());
  ERR_clear_error();
  return Error{"transport.certificate", "OpenSSL rejects the certificate '" + tls.certificate + "': " + why,
               "give this host a new certificate, or allow this one with @SECLEVEL in Puppet's setting ciphers"};
}

CURLcode equip(CURL* /*easy*/, void* context, void* identity) {
  return static_cast<const Identity*>(identity)->equip(static_cast<SSL_CTX*>(context)) ? CURLE_OK : CURLE_SSL_CERTPROBLEM;
}

}  // namespace

void initialize() {
  static std::once_flag once;
  std::call_once(once, [] { require(curl_global_init(CURL_GLOBAL_DEFAULT)); });
}

struct Client::State {
  Settings settings;
  std::unique_ptr<Identity> identity;   // none with a Unix socket
  std::unique_ptr<CURLM, MultiDeleter> multi;
  std::unique_ptr<curl_slist, ListDeleter> headers;
  std::map<std::uint64_t, std::unique_ptr<Transfer>> transfers;
  std::vector<Route> routes;            // fixed after create(): transfers point into it

  void set_connection(CURL* easy) const;
  static void set_proxy(CURL* easy, const Proxy& proxy);
  bool go_directly(Transfer& transfer, CURLcode code);
  void set_tls(CURL* easy) const;
  static void set_body(Transfer& transfer, Method method);
  void forget(std::map<std::uint64_t, std::unique_ptr<Transfer>>::iterator transfer);
  std::vector<Completion> move_data();
  std::vector<Completion> collect();
  [[nodiscard]] Error failure(const Transfer& transfer, CURLcode code) const;
};

Client::Client(std::unique_ptr<State> state) : state_(std::move(state)) {}

Client::~Client() {
  const ForkGuard guard;
  while (!state_->transfers.empty()) state_->forget(state_->transfers.begin());
  state_.reset();   // under the guard
}

Result<std::unique_ptr<Client>> Client::create(Settings settings) {
  initialize();
  const ForkGuard guard;
  auto state = std::make_unique<State>();
  const bool local = !settings.unix_socket.empty();
  // With a socket the URL is for the header; nobody is asked for it.
  state->routes.push_back({{local ? "http://localhost" : settings.base_url, settings.proxy}});
  for (const auto& server : settings.more_servers) state->routes.push_back({server});
  for (auto& [server, way] : state->routes) {
    if (!local && !server.url.starts_with("https://")) {
      return Error{"transport.url", "the orchestrator's URL '" + server.url + "' does not begin with https://",
                   "write it as https://puppet.example.com:8146"};
    }
    while (server.url.ends_with('/')) server.url.pop_back();
    if (server.proxy) way = Route::Way::untried_proxy;
  }
  if (!local) {
    auto identity = make_identity(settings.tls);
    if (!identity) return identity.error();
    state->identity = std::move(identity).value();
  }
  state->settings = std::move(settings);
  state->multi.reset(curl_multi_init());
  PLAN_ASSERT(state->multi != nullptr);
  curl_slist* headers = curl_slist_append(nullptr, "Content-Type: application/json");
  headers = curl_slist_append(headers, "Accept: application/json");
  state->headers.reset(curl_slist_append(headers, "Expect:"));   // no round trip for "100 Continue"
  return std::unique_ptr<Client>(new Client(std::move(state)));
}

void Client::State::set_connection(CURL* easy) const {
  require(curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L));
  // A name that is being resolved is left to its thread: nobody waits for a name server that does not answer.
  require(curl_easy_setopt(easy, CURLOPT_QUICK_EXIT, 1L));
  require(curl_easy_setopt(easy, CURLOPT_PROXY, ""));   // none of the environment's
  require(curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, settings.unix_socket.empty() ? "https" : "http"));
  if (!settings.unix_socket.empty()) {
    require(curl_easy_setopt(easy, CURLOPT_UNIX_SOCKET_PATH, settings.unix_socket.c_str()));
  }
  require(curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L));
  require(curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1)));
  require(curl_easy_setopt(easy, CURLOPT_TCP_KEEPALIVE, 1L));
  require(curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(settings.connect_timeout.count())));
  require(curl_easy_setopt(easy, CURLOPT_HTTPHEADER, headers.get()));
  require(curl_easy_setopt(easy, CURLOPT_USERAGENT, "plan-agent"));
}

void Client::State::set_proxy(CURL* easy, const Proxy& proxy) {
  require(curl_easy_setopt(easy, CURLOPT_PROXY, proxy.host.c_str()));
  require(curl_easy_setopt(easy, CURLOPT_PROXYTYPE, static_cast<long>(CURLPROXY_HTTP)));
  require(curl_easy_setopt(easy, CURLOPT_PROXYPORT, static_cast<long>(proxy.port)));
  require(curl_easy_setopt(easy, CURLOPT_NOPROXY, ""));   // nor the environment's exceptions
  if (proxy.user.empty()) return;
  require(curl_easy_setopt(easy, CURLOPT_PROXYUSERNAME, undecoded(proxy.user).c_str()));
  require(curl_easy_setopt(easy, CURLOPT_PROXYPASSWORD, undecoded(proxy.password).c_str()));
}

// Repeats a request without the proxy if the proxy refused it. Returns false if the request has ended.
bool Client::State::go_directly(Transfer& transfer, CURLcode code) {
  if (transfer.direct) return false;
  CURL* easy = transfer.easy.get();
  long tunnel = 0;   // the proxy's last answer to a CONNECT; 0 also where an older tunnel was used
  require(curl_easy_getinfo(easy, CURLINFO_HTTP_CONNECTCODE, &tunnel));
  if (code == CURLE_OK || tunnel == 200) transfer.route->way = Route::Way::proxy;
  if (transfer.route->way == Route::Way::proxy) return false;
  transfer.proxy_refusal = transfer.error.front() == '\0' ? curl_easy_strerror(code) : transfer.error.data();
  transfer.direct = true;
  transfer.error.front() = '\0';
  require(curl_multi_remove_handle(multi.get(), easy));
  require(curl_easy_setopt(easy, CURLOPT_PROXY, ""));
  require(curl_multi_add_handle(multi.get(), easy));
  return true;
}

void Client::State::set_tls(CURL* easy) const {
  require(curl_easy_setopt(easy, CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2)));
  require(curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 1L));
  require(curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 2L));
  require(curl_easy_setopt(easy, CURLOPT_CAINFO, nullptr));
  require(curl_easy_setopt(easy, CURLOPT_CAPATH, nullptr));
  require(curl_easy_setopt(easy, CURLOPT_SSL_CTX_FUNCTION, &equip));
  require(curl_easy_setopt(easy, CURLOPT_SSL_CTX_DATA, identity.get()));
}

void Client::State::set_body(Transfer& transfer, Method method) {
  CURL* easy = transfer.easy.get();
  if (method == Method::post) {
    require(curl_easy_setopt(easy, CURLOPT_POST, 1L));
    require(curl_easy_setopt(easy, CURLOPT_POSTFIELDS, transfer.request_body.data()));
    require(curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(transfer.request_body.size())));
  }
  require(curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, &take_body));
  require(curl_easy_setopt(easy, CURLOPT_WRITEDATA, &transfer));
  require(curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, &take_header));
  require(curl_easy_setopt(easy, CURLOPT_HEADERDATA, &transfer));
  require(curl_easy_setopt(easy, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L));   // a proxy's are not the server's
  require(curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, transfer.error.data()));
}

void Client::start(Request request) {
  PLAN_ASSERT(!state_->transfers.contains(request.id));
  const ForkGuard guard;
  auto transfer = std::make_unique<Transfer>();
  transfer->easy.reset(curl_easy_init());
  PLAN_ASSERT(transfer->easy != nullptr);
  PLAN_ASSERT(request.server < state_->routes.size());
  Route& route = state_->routes[request.server];
  transfer->route = &route;
  transfer->url = route.server.url + request.path;
  transfer->request_body = std::move(request.body);
  transfer->max_response_bytes = state_->settings.max_response_bytes;
  CURL* easy = transfer->easy.get();
  require(curl_easy_setopt(easy, CURLOPT_URL, transfer->url.c_str()));
  require(curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS, static_cast<long>(request.timeout.count())));
  require(curl_easy_setopt(easy, CURLOPT_PRIVATE, reinterpret_cast<char*>(static_cast<std::uintptr_t>(request.id))));
  state_->set_connection(easy);
  if (state_->settings.unix_socket.empty()) state_->set_tls(easy);
  State::set_body(*transfer, request.method);
  if (route.way != Route::Way::direct) {
    State::set_proxy(easy, *route.server.proxy);
    transfer->direct = false;
  }
  require(curl_multi_add_handle(state_->multi.get(), easy));
  state_->transfers.emplace(request.id, std::move(transfer));
}

std::vector<Completion> Client::perform(std::chrono::milliseconds timeout) {
  auto done = state_->move_data();
  if (!done.empty()) return done;
  require(curl_multi_poll(state_->multi.get(), nullptr, 0, static_cast<int>(timeout.count()), nullptr));
  return state_->move_data();
}

std::vector<Completion> Client::State::move_data() {
  const ForkGuard guard;
  int running = 0;
  require(curl_multi_perform(multi.get(), &running));
  return collect();
}

std::vector<Completion> Client::State::collect() {
  std::vector<Completion> done;
  int left = 0;
  while (const CURLMsg* message = curl_multi_info_read(multi.get(), &left)) {
    if (message->msg != CURLMSG_DONE) continue;
    CURL* easy = message->easy_handle;
    const CURLcode code = message->data.result;
    char* id = nullptr;
    require(curl_easy_getinfo(easy, CURLINFO_PRIVATE, &id));
    auto found = transfers.find(static_cast<std::uint64_t>(reinterpret_cast<std::uintptr_t>(id)));
    PLAN_ASSERT(found != transfers.end());
    Transfer& transfer = *found->second;
    if (go_directly(transfer, code)) continue;
    if (transfer.route->server.proxy && transfer.direct) {
      transfer.route->way = code == CURLE_OK ? Route::Way::direct : Route::Way::untried_proxy;
    }
    if (code == CURLE_OK) {
      long status = 0;
      curl_off_t seconds = 0;
      require(curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status));
      require(curl_easy_getinfo(easy, CURLINFO_RETRY_AFTER, &seconds));
      transfer.response.status = static_cast<int>(status);
      if (seconds > 0) transfer.response.retry_after = std::chrono::seconds(seconds);
      done.push_back({found->first, std::move(transfer.response)});
    } else {
      done.push_back({found->first, failure(transfer, code)});
    }
    forget(found);
  }
  return done;
}

Error Client::State::failure(const Transfer& transfer, CURLcode code) const {
  const Server& server = transfer.route->server;
  Failure failure{.code = code, .url = settings.unix_socket.empty() ? server.url : settings.unix_socket,
                  .detail = transfer.error.data(), .proxy_refusal = transfer.proxy_refusal};
  require(curl_easy_getinfo(transfer.easy.get(), CURLINFO_SSL_VERIFYRESULT, &failure.verification));
  if (server.proxy) failure.proxy = server.proxy->host + ":" + std::to_string(server.proxy->port);
  return describe(failure);
}

void Client::State::forget(std::map<std::uint64_t, std::unique_ptr<Transfer>>::iterator transfer) {
  require(curl_multi_remove_handle(multi.get(), transfer->second->easy.get()));
  transfers.erase(transfer);
}

void Client::wakeup() { require(curl_multi_wakeup(state_->multi.get())); }

void Client::cancel(std::uint64_t id) {
  const ForkGuard guard;
  if (auto found = state_->transfers.find(id); found != state_->transfers.end()) state_->forget(found);
}

}  // namespace plan::transport
