#include "trial/start_time.h"

#include "values/timestamp_format.h"

namespace plan::trial {

std::optional<std::chrono::milliseconds> read_start_time(const std::string& text, const values::Zones& zones) {
  for (const char* format : {"%F", "%F %H:%M", "%FT%H:%M", "%F %T", "%FT%T", "%F %H:%M %Z", "%FT%H:%M%Z", "%F %T %Z", "%FT%T%Z"}) {
    const auto read = values::parse_timestamp_as(format, text);
    if (!read) continue;
    const std::int64_t time = read->nanoseconds / 1'000'000'000;
    const values::Zone& local = *zones.find("");
    const std::int64_t ahead = read->offset ? *read->offset : local(time - local(time));
    return std::chrono::seconds(time - ahead);
  }
  return std::nullopt;
}

}  // namespace plan::trial
