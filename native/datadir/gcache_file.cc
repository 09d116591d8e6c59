#include "datadir/gcache_file.h"

#include <algorithm>
#include <string>

namespace plan::datadir {
namespace {

// Version 2 of the format, in the machine's byte order
constexpr std::streamsize kFirstBufferOffset = 1280;
constexpr std::int8_t kStoredInRing = 1;

struct GcacheHeader {
  std::int64_t seqno;
  std::uint64_t context;
  std::uint32_t size;  // with this header
  std::uint16_t flags;
  std::int8_t store;
  std::int8_t type;
};
static_assert(sizeof(GcacheHeader) == 24);

}  // namespace

std::filesystem::path gcache_file(const std::filesystem::path& datadir, const Options& options) {
  const std::string list = last_value(options, "wsrep_provider_options", "wsrep_provider_o").value_or("");
  // As in Galera, an absolute name replaces the folder. The server's working directory is its data directory.
  return (datadir / provider_option(list, "gcache.dir").value_or("") /
          provider_option(list, "gcache.name").value_or("galera.cache"))
      .lexically_normal();
}

std::optional<std::int64_t> end_of_crashed_gcache(std::istream& file) {
  std::string preamble(kFirstBufferOffset, '\0');
  file.read(preamble.data(), kFirstBufferOffset);
  if (!preamble.starts_with("Version: 2\n") || preamble.find("\nsynced: 0\n") == std::string::npos) return std::nullopt;
  std::int64_t highest = 0;
  for (GcacheHeader header{}; file.read(reinterpret_cast<char*>(&header), sizeof header);) {
    if (header.size == 0) return highest > 0 ? std::optional(highest) : std::nullopt;
    if (header.size < sizeof header || header.store != kStoredInRing) break;
    highest = std::max(highest, header.seqno);
    file.ignore(static_cast<std::streamsize>(header.size - sizeof header));
  }
  return std::nullopt;
}

}  // namespace plan::datadir
