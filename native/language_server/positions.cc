#include "language_server/positions.h"

#include <algorithm>

#include "base/utf8.h"

namespace plan::language_server {

namespace {

constexpr std::size_t kStride = 64;

}  // namespace

Lines::Lines(std::string_view text, Encoding encoding) : text_(text), encoding_(encoding), starts_{0}, totals_{0} {
  std::uint32_t total = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    total += units(at);
    if ((at + 1) % kStride == 0) totals_.push_back(total);
    const bool ends = text[at] == '\n' || (text[at] == '\r' && (at + 1 == text.size() || text[at + 1] != '\n'));
    if (ends) starts_.push_back(at + 1);
  }
}

std::uint32_t Lines::units(std::size_t at) const {
  const auto byte = static_cast<unsigned char>(text_[at]);
  if (encoding_ == Encoding::utf8) return 1;
  if (Utf8::is_trail(text_[at])) return 0;
  return byte >= 0xF0U ? 2 : 1;
}

std::uint32_t Lines::units_before(std::size_t offset) const {
  std::uint32_t total = totals_[offset / kStride];
  for (std::size_t at = offset - offset % kStride; at < offset; ++at) total += units(at);
  return total;
}

Position Lines::position(std::size_t offset) const {
  offset = std::min(offset, text_.size());
  const auto next = std::upper_bound(starts_.begin(), starts_.end(), offset);
  const auto line = static_cast<std::uint32_t>(next - starts_.begin() - 1);
  return {line, units_before(offset) - units_before(starts_[line])};
}

std::size_t Lines::offset(Position position) const {
  if (position.line >= starts_.size()) return text_.size();
  std::size_t end = position.line + 1 < starts_.size() ? starts_[position.line + 1] : text_.size();
  while (end > starts_[position.line] && (text_[end - 1] == '\n' || text_[end - 1] == '\r')) --end;
  std::size_t at = starts_[position.line];
  std::uint32_t passed = 0;
  while (at < end) {
    std::size_t next = at + 1;
    while (next < end && Utf8::is_trail(text_[next])) ++next;
    std::uint32_t width = 0;
    for (std::size_t byte = at; byte < next; ++byte) width += units(byte);
    if (passed + width > position.character) break;
    passed += width;
    at = next;
  }
  return at;
}

}  // namespace plan::language_server
