// Orders a joiner's donors by what the members' watchers report now.
#pragma once

#include <optional>
#include <string>

namespace plan::unit {

// Whether this value of wsrep_sst_donor prefers several donors
[[nodiscard]] bool has_choice_of_donors(const std::string& donors);

// The answers of the watchers at the addresses in wsrep_cluster_address, as far as they come within half a second
[[nodiscard]] std::string ask_watchers(const std::string& cluster_address);

// A new value for wsrep_sst_donor. The writer comes after the other preferred donors, because a donor may take no
// writes during a transfer, and unfit members come after the writer. Nothing if no answer names one of them.
[[nodiscard]] std::optional<std::string> order_donors(const std::string& donors, const std::string& answers);

}  // namespace plan::unit
