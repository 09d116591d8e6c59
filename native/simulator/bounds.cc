#include "simulator/bounds.h"

#include <algorithm>

namespace plan::simulator {

std::array<std::pair<std::string_view, std::uint8_t>, 30> Bounds::all() const {
  return {{{"members", members}, {"outages", outages}, {"cuts", cuts}, {"exclusions", exclusions}, {"losses", losses}, {"disks", disks}, {"forgets", forgets},
           {"breaks", breaks}, {"delays", delays}, {"surprises", surprises}, {"pauses", pauses}, {"rows", rows}, {"runs", runs}, {"formed", formed},
           {"ddls", ddls}, {"splits", splits}, {"restores", restores}, {"kills", kills}, {"transfers", transfers},
           {"maintenances", maintenances}, {"stops", stops}, {"restarts", restarts},
           {"lines", lines}, {"emergencies", emergencies}, {"joins", joins}, {"votes", votes}, {"rebuilds", rebuilds}, {"swaps", swaps},
           {"absences", absences}, {"fences", fences}}};
}

std::uint8_t* Bounds::find(std::string_view name) {
  const std::array numbers{&members, &outages, &cuts, &exclusions, &losses, &disks, &forgets, &breaks, &delays, &surprises, &pauses, &rows, &runs, &formed,
                           &ddls, &splits, &restores, &kills, &transfers, &maintenances, &stops, &restarts, &lines, &emergencies, &joins, &votes, &rebuilds, &swaps,
                           &absences, &fences};
  const auto names = all();
  const auto* const found = std::find_if(names.begin(), names.end(), [name](const auto& one) { return one.first == name; });
  return found == names.end() ? nullptr : numbers.at(static_cast<std::size_t>(found - names.begin()));
}

}  // namespace plan::simulator
