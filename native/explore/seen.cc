#include "explore/seen.h"

#include <functional>
#include <utility>

namespace plan::explore {

Seen::Digest Seen::digest_of(std::string_view text) {
  std::uint64_t sum = 0xcbf29ce484222325;            // FNV-1a; the other half is the library's own hash
  for (const char c : text) sum = (sum ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return {std::hash<std::string_view>()(text) | 1U, sum};
}

// Where it is, or would be.
std::size_t Seen::place_of(const Digest& digest) const {
  const std::size_t mask = places_.size() - 1;
  std::size_t at = (digest.first ^ digest.second) & mask;
  while (places_[at] != Digest() && places_[at] != digest) at = (at + 1) & mask;
  return at;
}

bool Seen::contains(std::string_view text) const { return places_[place_of(digest_of(text))] != Digest(); }

Seen::Met Seen::insert(std::string_view text) {
  const Digest digest = digest_of(text);
  const std::size_t place = place_of(digest);
  if (places_[place] == digest) return {numbers_[place], false};
  places_[place] = digest;
  numbers_[place] = size_++;
  if (std::size_t{size_} * 8 > places_.size() * 7) grow();
  return {size_ - 1, true};
}

void Seen::grow() {
  const std::vector<Digest> places = std::exchange(places_, std::vector<Digest>(places_.size() * 2));
  const std::vector<std::uint32_t> numbers = std::exchange(numbers_, std::vector<std::uint32_t>(places_.size()));
  for (std::size_t i = 0; i < places.size(); ++i) {
    if (places[i] == Digest()) continue;
    const std::size_t place = place_of(places[i]);
    places_[place] = places[i];
    numbers_[place] = numbers[i];
  }
}

}  // namespace plan::explore
