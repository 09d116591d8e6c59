// One of several orchestrators: it follows the election, and serves while it holds the lease.
#include <algorithm>
#include <utility>

#include <boost/json/serialize.hpp>

#include "orchestrator/daemon.h"
#include "orchestrator/programs.h"
#include "orchestrator/standby/declaration_set.h"
#include "orchestrator/standby/election.h"
#include "orchestrator/store/memory.h"
#include "orchestrator/store/placeholder.h"
#include "orchestrator/tenure/tenure.h"
#include "orchestrator/version.h"
#include "orchestrator/witness.h"

namespace plan::orchestrator {

namespace {

// Begins a line of the witness with the title of a cluster that this very host has declared.
constexpr std::string_view kDeclaredHere = "declared here: ";

class PostgresTenure final : public Tenure {
 public:
  PostgresTenure(const Config& config, ServiceOptions options, FileWitness witness)
      : campaign_{*config.postgresql, config.own_certname, std::string(kVersion), config.store},
        options_(std::move(options)),
        witness_(std::move(witness)),
        service_(idle_service()) {
    options_.witness = &witness_;
    options_.epoch_leap = epoch_leap;
    options_.programs = std::make_shared<Programs>();
  }

  Service& service() override { return *service_; }
  void declare(const std::vector<Declaration>& declarations, const std::string& directory) override;
  Status prepare(http::ServerOptions& options) override;
  void start(http::Server& server, std::function<void()> on_change) override;
  Status stop() override;
  std::string summary() override;

 private:
  void log(LogLevel level, const std::string& text) const { options_.log({.level = level, .message = text}); }
  [[nodiscard]] std::unique_ptr<Service> idle_service();
  [[nodiscard]] std::vector<std::string> remember_titles(const std::vector<Declaration>& declarations);
  void follow_election();
  [[nodiscard]] Status take_over(std::unique_ptr<Store> store);
  void step_down(const std::string& reason);
  void on_store_failure(const Error& error);
  [[nodiscard]] Status serve_declared(Service& service);
  void compile_ahead();
  [[nodiscard]] Status update_witness();
  [[nodiscard]] RoleStatus role() const;
  void announce();

  CampaignOptions campaign_;
  ServiceOptions options_;
  FileWitness witness_;
  MemoryStore no_store_{{"", 0}};
  std::unique_ptr<Store> store_;  // null unless active, like lease_
  std::shared_ptr<Lease> lease_;
  std::unique_ptr<Service> service_;
  DeclarationSet own_;
  bool has_clusters_ = false;
  std::string served_digest_, compiled_digest_;
  std::string kept_titles_;                                       // of report_.declared
  std::vector<std::shared_ptr<const engine::Program>> compiled_;  // keeps them in options_.programs
  CampaignReport report_;
  std::string announced_, witness_problem_;
  http::Server* server_ = nullptr;
  std::function<void()> on_change_;
  std::unique_ptr<Election> election_;
};

std::unique_ptr<Service> PostgresTenure::idle_service() {
  no_store_ = MemoryStore({"", 0});
  auto service = Service::open(no_store_, {.certname = options_.certname});
  PLAN_ASSERT(service.ok() && (*service)->commit().ok());
  return std::move(service).value();
}

void PostgresTenure::declare(const std::vector<Declaration>& declarations, const std::string& directory) {
  auto set = pack_declarations(declarations, directory, has_clusters_, campaign_.name);
  has_clusters_ = has_clusters_ || !declarations.empty();
  set.ever_declared = remember_titles(declarations);
  own_ = {set.version, set.digest, set.host, election_ == nullptr ? set.document : "", set.ever_declared};
  if (election_ != nullptr) election_->declare(std::move(set));
}

// Returns all that this host has ever declared.
std::vector<std::string> PostgresTenure::remember_titles(const std::vector<Declaration>& declarations) {
  for (const auto& one : declarations) {
    const std::string line = std::string(kDeclaredHere) + one.title;
    if (witness_.knows(line)) continue;
    if (const auto done = witness_.remember(line); !done) log(LogLevel::error, text_of(done.error()));
  }
  std::vector<std::string> titles;
  for (const auto& line : witness_.lines()) {
    if (line.starts_with(kDeclaredHere)) titles.push_back(line.substr(kDeclaredHere.size()));
  }
  return titles;
}

Status PostgresTenure::prepare(http::ServerOptions& options) {
  if (find_local_store(campaign_.local_store) == LocalStore::none) {
    if (auto done = write_placeholder(campaign_.local_store); !done) return done;
  }
  report_.problem = Error{"store.unreachable", "connecting to PostgreSQL"};
  options.role = role();
  options.on_store_failure = [this](const Error& error) { on_store_failure(error); };
  constexpr std::chrono::microseconds kBeat = std::chrono::seconds(1);
  options.beat = options.on_beat ? std::min(options.beat, kBeat) : kBeat;
  options.on_beat = [this, watchdog = std::move(options.on_beat)] {
    if (watchdog) watchdog();
    election_->keep_alive();
    if (store_ == nullptr) return;
    if (const auto done = store_->keep_alive(); !done) on_store_failure(done.error());
  };
  return Done{};
}

void PostgresTenure::start(http::Server& server, std::function<void()> on_change) {
  server_ = &server;
  on_change_ = std::move(on_change);
  election_ = std::make_unique<Election>(campaign_, own_, [this] { server_->post([this] { follow_election(); }); });
}

// A failure of the database is no failure of an orderly stop: the lease expires by itself.
Status PostgresTenure::stop() {
  if (lease_ != nullptr && lease_->valid()) {
    if (const auto left = leave_store(*service_); !left) log(LogLevel::warning, text_of(left.error()));
  }
  if (const auto done = election_->stop(); !done) {
    log(LogLevel::warning, "could not release the lease: " + text_of(done.error()));
  }
  return Done{};
}

void PostgresTenure::follow_election() {
  auto [report, store] = election_->take();
  if (report.ended_sessions > report_.ended_sessions) {
    log(LogLevel::warning, "terminated a database session that held a lock on the store for longer than the lease");
  }
  if (report.declared != nullptr && report.declared != report_.declared) kept_titles_ = kept_titles(*report.declared);
  report_ = std::move(report);
  if (lease_ != nullptr && lease_ != report_.lease) step_down("its lease has ended");
  if (store != nullptr) {
    if (const auto done = take_over(std::move(store)); !done) {
      log(LogLevel::error, "cannot become active: " + text_of(done.error()));
      const bool passing = done.error().code == "store.unreachable" || done.error().code == "store.epoch";
      election_->resign(report_.lease, passing ? std::nullopt : std::optional(done.error()));
    }
  } else if (lease_ != nullptr && report_.declared->digest != served_digest_) {
    const auto done = serve_declared(*service_);
    if (!done) log(LogLevel::error, "keeping the previous clusters: " + text_of(done.error()));
    server_->commit();
  } else if (report_.lease == nullptr) {
    compile_ahead();
    const auto done = update_witness();
    const std::string problem = done ? "" : text_of(done.error());
    if (std::exchange(witness_problem_, problem) != problem && !done) log(LogLevel::error, problem);
  }
  announce();
}

// Nothing is answered before the first commit, which raises the epoch and records a failover of the database.
Status PostgresTenure::take_over(std::unique_ptr<Store> store) {
  auto service = Service::open(*store, options_);
  if (!service) return service.error();
  if (auto done = serve_declared(**service); !done) return done;
  if (auto done = (*service)->commit(); !done && !(*service)->full()) return done.error();
  service_->swap(**service);
  store_ = std::move(store);
  lease_ = report_.lease;
  server_->service_replaced();
  return Done{};
}

void PostgresTenure::step_down(const std::string& reason) {
  log(LogLevel::warning, "no longer active: " + reason);
  service_->swap(*idle_service());
  store_.reset();
  lease_.reset();
  server_->service_replaced();
}

// What the database holds now is unknown, so all state in memory goes. The next active orchestrator loads it again.
void PostgresTenure::on_store_failure(const Error& error) {
  election_->resign(lease_, error.code.starts_with("witness.") ? std::optional(error) : std::nullopt);
  step_down(text_of(error));
  announce();
}

Status PostgresTenure::serve_declared(Service& service) {
  served_digest_ = report_.declared->digest;
  auto declarations = unpack_declarations(*report_.declared);
  if (!declarations) return declarations.error();
  log(LogLevel::info, "using the declarations from " + report_.declared->host);
  configure_clusters(service, std::move(declarations).value(), options_.log);
  return Done{};
}

// Compiling would be most of the work of a takeover. What cannot be used is logged then.
void PostgresTenure::compile_ahead() {
  if (report_.declared == nullptr || report_.declared->digest == compiled_digest_) return;
  compiled_digest_ = report_.declared->digest;
  const auto declarations = unpack_declarations(*report_.declared);
  if (!declarations) return;
  std::vector<std::shared_ptr<const engine::Program>> programs;
  for (const auto& declaration : *declarations) {
    auto program = options_.programs->compile(boost::json::serialize(declaration.bundle));
    if (program) programs.push_back(std::move(program).value());
  }
  compiled_ = std::move(programs);
}

Status PostgresTenure::update_witness() {
  if (report_.problem || report_.resources == nullptr) return Done{};
  if (witness_.epoch() < report_.epoch) {
    if (auto done = witness_.remember_epoch(report_.epoch); !done) return done;
  }
  for (const auto& resource : *report_.resources) {
    if (witness_.knows(resource)) continue;
    if (auto done = witness_.remember(resource); !done) return done;
  }
  return Done{};
}

RoleStatus PostgresTenure::role() const {
  RoleStatus status{.name = campaign_.name, .role = Role::standby, .shared = true, .store_id = report_.store_id};
  status.epoch = report_.epoch;
  if (lease_ != nullptr) {
    status.role = Role::active;
    status.lease = lease_;
    status.store_id = service_->store_id();
  } else if (report_.problem) {
    status.role = Role::unavailable;
    status.problem = text_of(*report_.problem);
  }
  for (const auto& one : report_.orchestrators) {
    const bool active = one.name == status.name ? lease_ != nullptr : one.active;
    status.orchestrators.push_back({one.name, one.version, active ? Role::active : Role::standby});
  }
  const auto* stored = report_.declared.get();
  if (report_.problem || stored == nullptr) return status;
  if (!kept_titles_.empty()) {
    status.warning = stored->host + " does not declare these clusters, which stay in service: " + kept_titles_ +
                     ". Declare the same clusters on all orchestrators' hosts. To remove one, remove it on a host "
                     "that has declared it";
  } else if (stored->digest != own_.digest && stored->version >= own_.version) {
    status.warning =
        "the clusters declared on this host differ from the newer ones of " + stored->host +
        ", which are in use. Declare the same clusters on all orchestrators' hosts, and run Puppet here. " +
        "If this host's are right, touch their directory and reload plan-orchestrator";
  }
  return status;
}

std::string PostgresTenure::summary() {
  if (lease_ != nullptr) return "active, " + counted_clusters(service_->titles().size());
  if (announced_.empty()) return "connecting to PostgreSQL";
  return report_.problem ? "cannot use the store" : "standby";
}

void PostgresTenure::announce() {
  RoleStatus status = role();
  std::string text = status.role == Role::active ? "active at epoch " + std::to_string(service_->epoch()) : "standby";
  if (status.role == Role::unavailable) text = "cannot use the store: " + status.problem;
  const auto level = status.role == Role::unavailable ? LogLevel::error : LogLevel::notice;
  server_->set_role(std::move(status));
  if (std::exchange(announced_, text) != text) log(level, text);
  on_change_();
}

}  // namespace

Result<std::unique_ptr<Tenure>> open_postgres_tenure(const Config& config, ServiceOptions options) {
  auto witness = FileWitness::open(config.witness);
  if (!witness) return witness.error();
  return std::unique_ptr<Tenure>(
      std::make_unique<PostgresTenure>(config, std::move(options), std::move(witness).value()));
}

}  // namespace plan::orchestrator
