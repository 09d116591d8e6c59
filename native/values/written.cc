#include "values/written.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "base/duration.h"
#include "values/time.h"

namespace plan::values {

namespace {

using types::Type;
using types::TypeKind;

constexpr std::int64_t kNanosecondsPerMillisecond = 1'000'000;
constexpr std::int64_t kNanosecondsPerSecond = 1'000'000'000;

std::optional<std::int64_t> from_seconds(const Value& number) {
  if (number.is(Kind::integer)) {
    std::int64_t result = 0;
    return __builtin_mul_overflow(number.as_integer(), kNanosecondsPerSecond, &result) ? std::nullopt : std::optional(result);
  }
  const double result = number.as_float() * static_cast<double>(kNanosecondsPerSecond);
  constexpr double kLimit = 9.2e18;      // safely within 64 bits
  return std::abs(result) < kLimit ? std::optional(static_cast<std::int64_t>(result)) : std::nullopt;      // not of NaN
}

std::optional<std::int64_t> timespan_of(std::string_view text) {
  if (const auto duration = read_duration(text)) return duration->count() * kNanosecondsPerMillisecond;
  return parse_timespan(text);
}

Value time_of(const Type& type, const Value& written) {
  const bool is_span = type.kind == TypeKind::timespan;
  std::optional<std::int64_t> nanoseconds;
  if (written.is(Kind::integer) || written.is(Kind::floating)) nanoseconds = from_seconds(written);
  else if (written.is(Kind::string)) nanoseconds = is_span ? timespan_of(written.as_string()) : parse_timestamp(written.as_string());
  if (!nanoseconds) return written;
  return is_span ? Value::timespan(*nanoseconds) : Value::timestamp(*nanoseconds);
}

Value parsed(const Value& written, Value (*parse)(std::string)) {
  if (!written.is(Kind::string)) return written;
  try {
    return parse(std::string(written.as_string()));
  } catch (const EvaluationError&) {      // it is none: the type's refusal says what it wants
    return written;
  }
}

// Aliases may lead to themselves, and Variants branch: after so many tries the value stays as it was written.
constexpr int kMaxTries = 10'000;
constexpr int kMaxDepth = 2 * static_cast<int>(kMaxNesting);

class Reader {
 public:
  Value read(const Type& declared, const Value& written) {
    if (depth_ == kMaxDepth || instance_of(declared, written)) return written;
    ++depth_;
    Value value = converted(declared.resolved(), written);
    --depth_;
    return value;
  }

 private:
  Value converted(const Type& type, const Value& written) {
    if (type.kind == TypeKind::timespan || type.kind == TypeKind::timestamp) return time_of(type, written);
    if (type.kind == TypeKind::semver) return parsed(written, Value::semver);
    if (type.kind == TypeKind::semver_range) return parsed(written, Value::semver_range);
    if (type.kind == TypeKind::uri) return parsed(written, Value::uri);
    if (type.kind == TypeKind::variant) return one_of(type, written);
    if (type.arguments.empty() && type.members.empty()) return written;
    if (type.kind == TypeKind::optional || type.kind == TypeKind::not_undef) return read(*type.arguments[0], written);
    if (written.is(Kind::array)) return array(type, written);
    return written.is(Kind::hash) ? hash(type, written) : written;
  }

  Value one_of(const Type& variant, const Value& written) {
    for (const types::TypePtr& option : variant.arguments) {
      if (++tries_ > kMaxTries) break;
      Value value = read(*option, written);
      if (instance_of(*option, value)) return value;
    }
    return written;
  }

  Value array(const Type& type, const Value& written) {
    if (type.kind != TypeKind::array && type.kind != TypeKind::tuple) return written;
    std::vector<Value> items;
    for (const Value& item : written.as_array()) {      // a Tuple's last type may be that of many
      items.push_back(read(*type.arguments[std::min(items.size(), type.arguments.size() - 1)], item));
    }
    return Value::array(std::move(items));
  }

  Value hash(const Type& type, const Value& written) {
    HashBuilder entries;
    for (const HashEntry& entry : written.as_hash().entries) {
      const Type* value = type.kind == TypeKind::hash ? type.arguments.back().get() : member(type, entry.key);
      entries.set(entry.key, value == nullptr ? entry.value : read(*value, entry.value));
    }
    return entries.build();
  }

  static const Type* member(const Type& type, const Value& key) {
    const auto found = std::find_if(type.members.begin(), type.members.end(), [&](const types::StructMember& one) {
      return key.is(Kind::string) && one.name == key.as_string();
    });
    return found == type.members.end() ? nullptr : found->type.get();
  }

  int depth_ = 0;
  int tries_ = 0;
};

}  // namespace

bool has_written_forms(const Type& type) {
  constexpr std::array kKinds{TypeKind::timespan, TypeKind::timestamp, TypeKind::semver, TypeKind::semver_range, TypeKind::uri, TypeKind::alias};
  return std::find(kKinds.begin(), kKinds.end(), type.kind) != kKinds.end() ||
         std::any_of(type.arguments.begin(), type.arguments.end(), [](const types::TypePtr& one) { return has_written_forms(*one); }) ||
         std::any_of(type.members.begin(), type.members.end(), [](const types::StructMember& one) { return has_written_forms(*one.type); });
}

Value from_written(const Type& type, const Value& written) { return Reader().read(type, written); }

}  // namespace plan::values
