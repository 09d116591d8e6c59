#include "explore/search.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <set>
#include <utility>

#include "explore/seen.h"

namespace plan::explore {

namespace {

class Search {
 public:
  Outcome go(std::unique_ptr<Position> start, const std::function<bool(const Outcome&)>& go_on) {
    meet(std::move(start), {0, 0});
    for (std::uint32_t number = 0; !waiting_.empty(); ++number) {
      if (!go_on(outcome_)) return finish(false);
      const std::unique_ptr<Position> position = std::move(waiting_.front());
      waiting_.pop_front();
      --outcome_.waiting;
      const std::size_t moves = position->moves(), enough = position->enough();
      // What is put off has its turn later only where one of these leads on to a position that is still to be looked at. Else it
      // might be put off for ever, in a circle.
      bool leads_on = false;
      for (std::uint32_t move = 0; move < moves && !(move == enough && leads_on); ++move) {
        ++outcome_.steps;
        leads_on = meet(position->after(move), {number, move}) > number || leads_on;
      }
    }
    return finish(true);
  }

 private:
  struct Origin {
    std::uint32_t position, move;
  };

  // Its number: they are looked at in this order.
  std::uint32_t meet(std::unique_ptr<Position> position, Origin origin) {
    const auto [number, is_new] = seen_.insert(position->key());
    for (const Fault& fault : position->mishaps()) note(fault, origin);
    if (!is_new) return number;
    origins_.push_back(origin);
    outcome_.states = origins_.size();
    for (const Fault& fault : position->faults()) note(fault, origin);
    position->shrink();
    waiting_.push_back(std::move(position));
    ++outcome_.waiting;
    return number;
  }

  void note(const Fault& fault, Origin at) {
    if (!told_.insert(fault.id).second) return;
    Course course;
    if (outcome_.steps > 0) {
      for (course.push_back(at.move); at.position != 0; course.push_back(at.move)) at = origins_[at.position];
    }
    std::reverse(course.begin(), course.end());
    outcome_.findings.push_back({fault, std::move(course)});
  }

  Outcome finish(bool finished) {
    outcome_.finished = finished;
    return std::move(outcome_);
  }

  Outcome outcome_;
  std::deque<Origin> origins_;                 // by the position's number
  Seen seen_;
  std::deque<std::unique_ptr<Position>> waiting_;
  std::set<std::string> told_;
};

}  // namespace

Outcome search(std::unique_ptr<Position> start, const std::function<bool(const Outcome& so_far)>& go_on) {
  return Search().go(std::move(start), go_on);
}

}  // namespace plan::explore
