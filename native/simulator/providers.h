// Applies the resources that plans request to the servers of a small world. Each result is computed only once.
#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/engine.h"
#include "explore/seen.h"
#include "simulator/servers.h"

namespace plan::simulator {

class Providers {
 public:
  struct Occasion {
    std::size_t member = 0;
    Name run = {}, node = {};                        // `node`: what Galera would call a server that is started now
    bool dies = false;                               // power fails when a grant is spent, and nothing is started
  };
  // For one member, the same `number` must mean the same resources. Returns the number of their results.
  std::uint32_t apply(Servers& servers, const std::vector<values::Value>& resources, std::uint32_t number, const Occasion& occasion);
  [[nodiscard]] const std::vector<engine::ResourceResult>& results(std::uint32_t number) const { return results_.at(number); }
  // The data of Galera_observe.
  [[nodiscard]] values::Value observe(Servers& servers, std::size_t i, Name run) const;
  void write_emergency(Server& server, const values::Value& record);

 private:
  struct Outcome {
    Servers servers;
    std::uint32_t results = 0;
  };
  [[nodiscard]] Outcome compute(Servers servers, const std::vector<values::Value>& resources, const Occasion& occasion);
  [[nodiscard]] Servers::Result apply_one(Servers& servers, const values::ResourceObject& resource, const Occasion& occasion);
  [[nodiscard]] std::uint32_t number_of(const std::string& text) { return texts_.insert(text).number + 1; }

  void forget_settled(Server& server, const std::string& ids);

  [[nodiscard]] Gate gate_of(const std::string& keep, const std::string& rebuild);

  explore::Seen cases_, texts_, emergency_numbers_;
  std::vector<std::string> rebuilds_{""};            // their ids, by number
  std::vector<values::Value> emergencies_;           // by number, from 1 on
  std::vector<Outcome> outcomes_;                    // by case
  std::unordered_map<std::uint32_t, std::vector<engine::ResourceResult>> results_;
};

}  // namespace plan::simulator
