// Looks at every position that can be reached, the nearest first, and finds the shortest course to each fault.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace plan::explore {

struct Fault {
  std::string id;                  // of faults with the same, one is told
  std::string message;
  std::string details = {};
};

// What a world is at some moment.
class Position {
 public:
  virtual ~Position() = default;
  Position() = default;
  Position(const Position&) = delete;
  Position& operator=(const Position&) = delete;

  // Where it is equal, the same may happen from here on.
  [[nodiscard]] virtual std::string key() const = 0;
  [[nodiscard]] virtual const std::vector<Fault>& mishaps() const = 0;     // on the last move to here
  [[nodiscard]] virtual std::vector<Fault> faults() const = 0;             // of the position itself
  // Called when it begins to wait for its turn. Its mishaps are not asked for again.
  virtual void shrink() {}
  [[nodiscard]] virtual std::size_t moves() const = 0;                     // so many things may happen next
  // So many of the first ones are enough: what the others do, they can as well do after one of these, with the same outcome.
  // Asked after moves().
  [[nodiscard]] virtual std::size_t enough() const { return SIZE_MAX; }
  // What comes of one of them. Asked once for each, in order: the last may use up this position.
  [[nodiscard]] virtual std::unique_ptr<Position> after(std::size_t move) = 0;
};

using Course = std::vector<std::uint32_t>;      // moves, from the first position

struct Finding {
  Fault fault;
  Course course;
};

struct Outcome {
  std::size_t states = 0, steps = 0;
  bool finished = false;                        // nothing was left out
  std::vector<Finding> findings;                // the nearest first
  std::size_t waiting = 0;                      // states whose moves are still to be made
};

// Goes on while `go_on` allows it, which is asked with what was found so far.
[[nodiscard]] Outcome search(std::unique_ptr<Position> start, const std::function<bool(const Outcome& so_far)>& go_on);

}  // namespace plan::explore
