#include "datadir/options.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>

namespace plan::datadir {
namespace {

std::string trimmed(const std::string& text) { return std::string(absl::StripAsciiWhitespace(text)); }

}  // namespace

Option::Option(const std::string& text) {
  const auto equals = text.find('=');
  if (equals != std::string::npos) value = text.substr(equals + 1);
  name = absl::AsciiStrToLower(trimmed(text.substr(0, equals)));
  if (name.starts_with("--")) name.erase(0, 2);
  std::ranges::replace(name, '-', '_');
  constexpr std::string_view kLoose = "loose_";
  while (name.starts_with(kLoose)) name.erase(0, kLoose.size());
}

std::string Option::stem() const {
  constexpr std::array<std::string_view, 5> kPrefixes{"loose_", "skip_", "disable_", "enable_", "maximum_"};
  for (std::string_view rest = name;;) {
    const auto* prefix = std::ranges::find_if(kPrefixes, [&](std::string_view one) { return rest.starts_with(one); });
    if (prefix == kPrefixes.end()) return std::string(rest);
    rest.remove_prefix(prefix->size());
  }
}

bool Option::sets(std::string_view setting, std::string_view shortest) const {
  return name.starts_with(shortest) && setting.starts_with(name);
}

Options split_printed_defaults(const std::string& output) {
  Options options;
  // The first line is a heading.
  std::size_t start = output.starts_with("--") ? 0 : output.find("\n--");
  while (start != std::string::npos) {
    std::size_t end = start + 1;
    do {
      end = output.find("--", end + 1);
    } while (end != std::string::npos && !absl::ascii_isspace(static_cast<unsigned char>(output[end - 1])));
    options.push_back(trimmed(output.substr(start, end - start)));
    start = end;
  }
  return options;
}

bool chooses_option_files(std::string_view argument) {
  return argument == "--no-defaults" || argument.starts_with("--defaults-");
}

std::optional<std::string> last_value(const Options& options, std::string_view setting, std::string_view shortest) {
  std::string last;
  for (const std::string& text : options) {
    const Option option(text);
    if (option.value && option.sets(setting, shortest.empty() ? setting : shortest)) last = *option.value;
  }
  return last.empty() ? std::nullopt : std::optional(last);
}

std::optional<std::string> provider_option(const std::string& list, std::string_view name) {
  std::optional<std::string> last;
  for (const auto part : absl::StrSplit(list, ';')) {
    const std::pair<std::string, std::string> pair = absl::StrSplit(part, absl::MaxSplits('=', 1));
    if (trimmed(pair.first) == name) last = trimmed(pair.second);
  }
  return last;
}

}  // namespace plan::datadir
