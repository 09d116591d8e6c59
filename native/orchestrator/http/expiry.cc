#include "orchestrator/http/expiry.h"

#include <algorithm>

#include <absl/time/time.h>

#include "base/assert.h"

namespace plan::orchestrator::http {

namespace {

constexpr std::chrono::seconds kWarningPeriod = std::chrono::weeks(4);

struct Wording {
  std::string_view label, what, advice;
};

Wording wording_of(Expiry::Kind kind) {
  switch (kind) {
    case Expiry::Kind::orchestrator: return {"orchestrator", "the orchestrator's certificate", "renew it"};
    case Expiry::Kind::ca: return {"ca", "the CA certificate", "extend or replace the CA"};
    case Expiry::Kind::crl: return {"crl", "the revocation list of", "get a new one from the CA"};
    case Expiry::Kind::member: return {"member", "a certificate of", "renew it"};
  }
  PLAN_ASSERT(false);
  return {};
}

}  // namespace

std::chrono::sys_seconds renewal_due(const Expiry& expiry) {
  return expiry.end - std::min(kWarningPeriod, (expiry.end - expiry.begin) / 4);
}

std::string expiry_warning(const Expiry& expiry, std::chrono::sys_seconds now) {
  const Wording wording = wording_of(expiry.kind);
  return std::string(wording.what) + " '" + expiry.name + (expiry.end <= now ? "' expired on " : "' expires on ") +
         utc_text(expiry.end) + ", after which members cannot connect: " + std::string(wording.advice);
}

std::string_view label_of(Expiry::Kind kind) { return wording_of(kind).label; }

std::string utc_text(std::chrono::sys_seconds time) {
  return absl::FormatTime("%Y-%m-%d %H:%M:%S UTC", absl::FromUnixSeconds(time.time_since_epoch().count()),
                          absl::UTCTimeZone());
}

}  // namespace plan::orchestrator::http
