// Finds a failed state transfer, and its cause, in the log of a joiner. All is pure.
#pragma once

#include <optional>
#include <string>

namespace plan::unit {

struct TransferFailure {
  std::string donor;
  bool is_on_donor = false;
  // Of the transfer's tools only: other errors of the server may quote rows.
  std::string error;
};

// Nothing if the server has not requested a transfer, or has received it.
[[nodiscard]] std::optional<TransferFailure> find_transfer_failure(const std::string& log);

// The part of an error log that begins with the server's last start
[[nodiscard]] std::string since_last_start(const std::string& log);

// The word for plans/cluster/status/health.plan
[[nodiscard]] const char* cause_of(const std::string& error);

}  // namespace plan::unit
