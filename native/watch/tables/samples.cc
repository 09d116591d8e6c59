#include "watch/tables/samples.h"

#include <algorithm>

#include <boost/crc.hpp>

namespace plan::watch {
namespace {

// CRC-64/XZ, so that members with different processors agree
std::string checksum_of(const std::string& text) {
  constexpr std::uint64_t kPolynomial = 0x42F0E1EBA9EA3693, kOnes = ~std::uint64_t{0};
  constexpr std::size_t kBits = 64;
  boost::crc_optimal<kBits, kPolynomial, kOnes, kOnes, true, true> checksum;
  checksum.process_bytes(text.data(), text.size());
  return std::to_string(checksum.checksum());
}

// The value of more than half of the rows, which a few writes do not change. Empty if there is none.
std::string common_value(const std::vector<std::vector<std::string>>& rows, std::size_t column) {
  std::map<std::string, std::size_t> counts;
  for (const auto& row : rows) {
    if (++counts[row.at(column)] * 2 > rows.size()) return row.at(column);
  }
  return "";
}

template <class Map, class Wanted>
std::vector<typename Map::key_type> take_if(Map& all, Wanted wanted) {
  std::vector<typename Map::key_type> taken;
  for (const auto& [key, value] : all) {
    if (wanted(value)) taken.push_back(key);
  }
  for (const auto& key : taken) all.erase(key);
  return taken;
}

}  // namespace

Sample summarize_sample(const std::string& key, const std::vector<Column>& filled,
                        const std::vector<std::vector<std::string>>& rows) {
  std::multiset<std::string> sorted;
  for (const auto& row : rows) sorted.insert(row.at(0));
  std::string text = key;
  for (const std::string& row : sorted) text += " " + row;

  Sample sample{.first_rows = checksum_of(text), .is_complete = rows.size() <= kSampleRows};
  for (std::size_t at = 0; at < filled.size(); ++at) {
    sample.common_values.insert(checksum_of(key + "." + filled[at].key + " " + common_value(rows, at + 1)));
  }
  return sample;
}

bool Samples::add(const Table& table, Proof proof, const Sample& sample, Time now) {
  recent_.emplace_back(now, sample.first_rows);
  for (const std::string& value : sample.common_values) recent_.emplace_back(now, value);

  // An earlier change of the table may still be open.
  Awaited& awaited = awaited_[table];
  awaited.proof = std::max(awaited.proof, proof);
  awaited.first_rows = sample.first_rows;
  awaited.common_values.insert(sample.common_values.begin(), sample.common_values.end());
  awaited.since = now;
  if (awaited.proof != Proof::common_values) awaited.common_values.clear();
  if (awaited.proof <= (sample.is_complete ? Proof::small_table : Proof::first_rows)) return true;
  awaited_.erase(table);
  return false;
}

std::vector<Samples::Table> Samples::take_confirmed(const std::set<std::string>& confirmed) {
  return take_if(awaited_, [&](const Awaited& one) {
    return confirmed.contains(one.first_rows) ||
           (!one.common_values.empty() && std::ranges::includes(confirmed, one.common_values));
  });
}

std::vector<Samples::Table> Samples::take_overdue(Time busy_until, Time now) {
  return take_if(awaited_, [&](const Awaited& one) { return now >= std::max(one.since, busy_until) + kPatience; });
}

SampleReport Samples::report(Time now) {
  while (!recent_.empty() && (recent_.size() > kMaxReported || now >= recent_.front().first + kMemory)) {
    recent_.pop_front();
  }
  SampleReport all;
  for (const auto& [taken, checksum] : recent_) all.recent.insert(checksum);
  for (const auto& [table, one] : awaited_) {
    if (all.unconfirmed.size() + one.common_values.size() >= kMaxReported) break;
    all.unconfirmed.insert(one.first_rows);
    all.unconfirmed.insert(one.common_values.begin(), one.common_values.end());
  }
  return all;
}

}  // namespace plan::watch
