// grastate.dat, in which Galera saves the state UUID, and the seqno at a clean stop.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace plan::datadir {

struct Grastate {
  // Nothing for the zero UUID, and in a damaged file
  std::optional<std::string> uuid;
  bool has_zero_uuid = false;
  // -1 after a crash, and without a state UUID
  std::int64_t seqno = -1;
  bool safe_to_bootstrap = false;
};

[[nodiscard]] Grastate parse_grastate(const std::string& text);

struct GrastateChange {
  std::optional<std::string> uuid = {};
  std::optional<std::int64_t> seqno = {};
  std::optional<bool> safe_to_bootstrap = {};
};

// Replaces the lines of these fields, and adds none.
[[nodiscard]] std::string changed_grastate(const std::string& text, const GrastateChange& change);

// For data with which a cluster is about to start
[[nodiscard]] std::string new_grastate(const std::string& uuid, std::int64_t seqno);

}  // namespace plan::datadir
