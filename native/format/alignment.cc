#include "format/alignment.h"

#include <algorithm>
#include <array>

#include "base/utf8.h"

namespace plan::format {

namespace {

// From left to right, as they may follow each other on a line
enum class Column { type, queue, variable, attributes, equals, source, entry, target, option, comment };
constexpr std::size_t kColumns = 10;

// How far the texts before a column may differ in length between two neighbours: one that is much longer has its own.
constexpr std::size_t most_difference(Column column) {
  switch (column) {
    case Column::target: return 4;
    case Column::source: return 12;
    case Column::type: case Column::attributes: case Column::equals: case Column::entry: case Column::option:
    case Column::comment:
      return 20;
    case Column::queue: case Column::variable: return 30;
  }
  return 0;
}

using Places = std::array<std::size_t, kColumns>;     // the piece at which each column begins, or kNone

std::size_t& at(Places& places, Column column) { return places[static_cast<std::size_t>(column)]; }

// `public input Type name { … }`, `Type $name = …`, `output state a, b`
void find_declaration(const Outline& outline, const Line& line, Places& places) {
  const auto kind = [&outline](std::size_t i) { return outline.pieces[i].kind; };
  const auto is_type = [&outline, &kind](std::size_t i) { return kind(i) == TokenKind::class_ref || outline.pieces[i].is_word("state"); };
  constexpr std::string_view kWords[] = {"public", "private", "former", "queue", "input", "output"};
  std::size_t i = line.begin;
  while (i < line.end && std::find(std::begin(kWords), std::end(kWords), outline.pieces[i].text) != std::end(kWords)) ++i;
  const std::size_t type = i;
  if (i < line.end && is_type(i)) {
    ++i;
    if (i < line.end && kind(i) == TokenKind::l_bracket) i = outline.partner[i] + 1;
  }
  if (i >= line.end || i == line.begin || (kind(i) != TokenKind::name && kind(i) != TokenKind::variable)) return;
  if (type > line.begin && type < i) at(places, Column::type) = type;
  at(places, kind(i) == TokenKind::variable ? Column::variable : Column::queue) = i;
  while (i < line.end && (kind(i) == TokenKind::name || kind(i) == TokenKind::comma)) ++i;
  if (i < line.end && kind(i) == TokenKind::l_brace && type > line.begin) at(places, Column::attributes) = i;
}

// The first operator of the line that is in no brackets of its own
void find_operator(const Outline& outline, const Line& line, Places& places) {
  for (std::size_t i = line.begin + 1; i < line.end; ++i) {
    if (outline.parent[i] != outline.parent[line.begin]) continue;
    const TokenKind kind = outline.pieces[i].kind;
    if (kind == TokenKind::equals) at(places, Column::equals) = i;
    else if (kind == TokenKind::left_arrow || kind == TokenKind::both_arrow) at(places, Column::source) = i;
    else if (kind == TokenKind::fat_arrow) at(places, Column::entry) = i;
    else if (kind == TokenKind::arrow) at(places, Column::target) = i;
    else if (kind != TokenKind::colon) continue;
    else if (i + 1 < line.end && outline.partner[i + 1] < line.end) at(places, Column::option) = i + 1;      // a block on one line
    return;
  }
}

Places places_of(const Outline& outline, const Line& line) {
  Places places;
  places.fill(kNone);
  find_declaration(outline, line, places);
  find_operator(outline, line, places);
  if (line.end - line.begin > 1 && outline.pieces[line.end - 1].is_comment()) at(places, Column::comment) = line.end - 1;
  return places;
}

// `! <- queue` and `when …` bind nothing, and stand among other arcs without a column.
bool is_bare(const Outline& outline, const Line& line) {
  if (outline.pieces[line.begin].is_word("when")) return true;
  return outline.pieces[line.begin].kind == TokenKind::bang && line.begin + 1 < line.end &&
         outline.pieces[line.begin + 1].kind == TokenKind::left_arrow;
}

class Aligner {
 public:
  Aligner(const Outline& outline, std::vector<std::size_t>& spaces) : outline_(outline), spaces_(spaces) {
    for (const Line& line : outline.lines) places_.push_back(places_of(outline, line));
  }

  void run(Column column) {
    for (std::size_t i = 0; i < outline_.lines.size(); ++i) {
      if (!are_neighbours(i)) flush();
      const std::size_t piece = at(places_[i], column);
      if (column == Column::source && is_bare(outline_, outline_.lines[i])) continue;
      const std::size_t width = piece == kNone ? kNone : width_before(i, piece);
      if (width == kNone) {
        flush();
        continue;
      }
      if (!group_.empty() && std::max(width, group_.back().width) - std::min(width, group_.back().width) > most_difference(column)) flush();
      group_.push_back({piece, width});
    }
    flush();
  }

 private:
  struct Member {
    std::size_t piece, width;
  };

  // Is the line directly below one of the same brackets?
  [[nodiscard]] bool are_neighbours(std::size_t line) const {
    if (line == 0) return false;
    const Line& above = outline_.lines[line - 1];
    const Line& below = outline_.lines[line];
    return outline_.pieces[below.begin].line_ends == 1 && outline_.parent[below.begin] == outline_.parent[above.begin] &&
           below.indentation == above.indentation;
  }

  // Of what stands before the piece on its line; kNone when that has several lines
  [[nodiscard]] std::size_t width_before(std::size_t line, std::size_t piece) const {
    std::size_t width = 0;
    for (std::size_t i = outline_.lines[line].begin; i < piece; ++i) {
      if (outline_.pieces[i].text.find('\n') != std::string_view::npos) return kNone;
      width += spaces_[i] + count_code_points(outline_.pieces[i].text);
    }
    return width;
  }

  void flush() {
    std::size_t widest = 0;
    for (const Member& member : group_) widest = std::max(widest, member.width);
    for (const Member& member : group_) spaces_[member.piece] += widest - member.width;
    group_.clear();
  }

  const Outline& outline_;
  std::vector<std::size_t>& spaces_;
  std::vector<Places> places_;
  std::vector<Member> group_;
};

}  // namespace

void align(const Outline& outline, std::vector<std::size_t>& spaces) {
  Aligner aligner(outline, spaces);
  for (std::size_t column = 0; column < kColumns; ++column) aligner.run(static_cast<Column>(column));
}

}  // namespace plan::format
