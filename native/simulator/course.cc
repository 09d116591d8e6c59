#include "simulator/course.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "simulator/calm.h"
#include "simulator/stubborn.h"

namespace plan::simulator {
namespace {

using explore::Fault;

constexpr std::array<std::string_view, 40> kMoves{"begin_run", "hear", "apply",     "wait",       "end_run", "power_on",   "go_on",     "tell",      "write",
                                                  "catch_up",  "outage", "cut",     "cut_after",  "cut_within", "exclude", "lose_store", "lose_disk", "start_over", "forget",
                                                  "ddl", "split", "restore", "end_server", "slow_transfer", "vote", "stop_waiting", "fence", "finish_job",
                                                  "maintenance", "end_maintenance", "stop", "start", "restart", "cancel_restart", "rebuild", "restore_all", "cancel_restore",
                                                  "prepare", "emergency_start", "emergency_join"};

std::vector<std::string_view> words_of(std::string_view line) {
  line = line.substr(0, line.find('#'));
  std::vector<std::string_view> words;
  for (std::size_t begin = line.find_first_not_of(' '); begin != std::string_view::npos;) {
    const std::size_t end = std::min(line.find(' ', begin), line.size());
    words.push_back(line.substr(begin, end - begin));
    begin = line.find_first_not_of(' ', end);
  }
  return words;
}

bool read_number(std::string_view text, std::uint8_t& number) {
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
  return failure == std::errc() && end == text.data() + text.size();
}

bool read_bounds(const std::vector<std::string_view>& words, Bounds& bounds) {
  return std::all_of(words.begin() + 1, words.end(), [&](std::string_view word) {
    const std::size_t equals = word.find('=');
    std::uint8_t* const number = equals == std::string_view::npos ? nullptr : bounds.find(word.substr(0, equals));
    return number != nullptr && read_number(word.substr(equals + 1), *number);
  }) && bounds.members > 0 && bounds.members <= kMostMembers;
}

// "cut db2 1"
bool read_move(const std::vector<std::string_view>& words, std::size_t members, Move& move) {
  const auto* const kind = std::find(kMoves.begin(), kMoves.end(), words[0]);
  if (kind == kMoves.end() || words.size() > 3) return false;
  move.kind = static_cast<Move::Kind>(kind - kMoves.begin());
  if (words.size() > 1) {
    if (!words[1].starts_with("db") || !read_number(words[1].substr(2), move.member)) return false;
    if (move.member-- == 0 || move.member >= members) return false;
  }
  return words.size() < 3 || read_number(words[2], move.variant);
}

std::string write_move(const Move& move) {
  std::string text(kMoves.at(static_cast<std::size_t>(move.kind)));
  const bool of_all = (move.kind == Move::Kind::write && move.variant == 0) || move.kind == Move::Kind::wait || move.kind == Move::Kind::stop_waiting || move.kind == Move::Kind::catch_up || move.kind == Move::Kind::lose_store || move.kind == Move::Kind::outage ||
                      (move.kind >= Move::Kind::stop && move.kind <= Move::Kind::cancel_restart && move.variant == 0);
  if (!of_all) text += " db" + std::to_string(move.member + 1);
  if (move.variant != 0) text += " " + std::to_string(move.variant);
  return text;
}

std::string write_bounds(const Bounds& bounds) {
  std::string text = "world";
  for (const auto& [name, number] : bounds.all()) text += " " + std::string(name) + "=" + std::to_string(number);
  return text;
}

std::string comment(std::string_view text) {
  std::string lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    if (end > 0) lines += "# " + std::string(text.substr(0, end)) + "\n";
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

bool same(const Move& a, const Move& b) { return a.kind == b.kind && a.member == b.member && a.variant == b.variant; }

}  // namespace

Result<Course> read_course(std::string_view text) {
  Course course;
  std::size_t number = 0;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::vector<std::string_view> words = words_of(text.substr(begin, end - begin));
    begin = end + 1;
    ++number;
    if (words.empty()) continue;
    Move move{Move::Kind::wait};
    const bool understood = words[0] == "world" ? course.moves.empty() && read_bounds(words, course.bounds) : read_move(words, course.bounds.members, move);
    if (!understood) return Error{"course", "line " + std::to_string(number) + " is neither a move nor a world: " + std::string(words[0])};
    if (words[0] != "world") course.moves.push_back(move);
  }
  return course;
}

std::string write_course(SmallWorld& world, const Course& course, const Fault& fault, bool states) {
  constexpr std::size_t kColumn = 20;
  std::string text = comment(fault.message) + comment(fault.details) + write_bounds(course.bounds) + "\n";
  WorldState state = world.start();
  for (const Move& move : course.moves) {
    std::string line = write_move(move);
    line.resize(std::max(line.size() + 1, kColumn), ' ');
    text += line + "# " + world.describe(state, move) + "\n";
    std::vector<Fault> faults;
    state = world.after(state, move, faults);
    if (states) text += std::string(kColumn, ' ') + "#   " + world.describe(state) + "\n";
  }
  return text;
}

Course course_of(SmallWorld& world, const Bounds& bounds, const explore::Course& numbers, bool in_every_order) {
  Course course{bounds, {}};
  WorldState state = world.start();
  std::vector<Fault> faults;
  for (const std::uint32_t number : numbers) {
    std::vector<Move> moves = world.moves(state);
    if (!in_every_order) static_cast<void>(put_enough_first(world, state, moves));
    course.moves.push_back(moves.at(number));
    state = world.after(state, course.moves.back(), faults);
  }
  return course;
}

Replay replay(const Plans& plans, const Course& course) {
  SmallWorld world(plans, course.bounds);
  if (const auto fault = Calm::form(world)) return {{*fault}, 0};
  WorldState state = world.start();
  Replay found;
  for (const Move& move : course.moves) {
    const std::vector<Move> possible = world.moves(state);
    if (std::none_of(possible.begin(), possible.end(), [&](const Move& one) { return same(one, move); })) return found;
    state = world.after(state, move, found.faults);
    ++found.done;
  }
  if (const auto fault = Calm(world).look(state)) found.faults.push_back(*fault);
  return found;
}

}  // namespace plan::simulator
