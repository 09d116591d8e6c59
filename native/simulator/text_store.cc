#include "simulator/text_store.h"

namespace plan::simulator {

TextStore::Packed TextStore::pack(std::string_view text) {
  Packed packed;
  while (!text.empty()) {
    const std::string_view piece = text.substr(0, text.find("},", 1));
    const auto [number, is_new] = numbers_.insert(piece);
    if (is_new) pieces_.emplace_back(piece);
    packed.push_back(number);
    text.remove_prefix(piece.size());
  }
  packed.shrink_to_fit();
  return packed;
}

std::string TextStore::unpack(const Packed& packed) const {
  std::string text;
  for (const std::uint32_t number : packed) text += pieces_[number];
  return text;
}

}  // namespace plan::simulator
