#include "cim/value.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>

#include "base/format.hpp"
#include "base/numbers.hpp"
#include "base/text.hpp"

namespace clus::cim {
namespace {

constexpr std::pair<Scalar, std::string_view> kScalarNames[] = {
    {Scalar::Sint32, "sint32"},     {Scalar::String, "string"}, {Scalar::Boolean, "boolean"},
    {Scalar::Object, "object"},     {Scalar::Uint8, "uint8"},   {Scalar::Uint16, "uint16"},
    {Scalar::Uint32, "uint32"},     {Scalar::Sint64, "sint64"}, {Scalar::Uint64, "uint64"},
    {Scalar::DateTime, "datetime"}, {Scalar::Reference, "ref"}};

std::string time_text(std::chrono::sys_seconds time, unsigned microseconds) {
  return utc_text(time.time_since_epoch().count() * 1'000'000 + microseconds, "%Y%m%d%H%M%S", 6) + "+000";
}

// Parses a CIM datetime, or a date such as 2026-01-31 or 1/31/2026 with an optional time. Returns a CIM datetime in
// UTC.
std::optional<Value> read_time(const std::string& text) {
  int year = 0, ahead = 0, end = 0;
  unsigned month = 0, day = 0, hour = 0, minute = 0, second = 0, micro = 0;
  const char* const start = text.c_str();
  if (std::sscanf(start, "%4d%2u%2u%2u%2u%2u.%6u%4d%n", &year, &month, &day, &hour, &minute, &second, &micro, &ahead,
                  &end) != 8) {
    hour = minute = second = micro = 0;
    if (std::sscanf(start, "%2u/%2u/%4d%n", &month, &day, &year, &end) != 3 &&
        std::sscanf(start, "%4d%*1[-/]%2u%*1[-/]%2u%n", &year, &month, &day, &end) != 3)
      return std::nullopt;
    if (year < 100) return std::nullopt;  // the century would be a guess
    int more = 0;
    if (std::sscanf(start + end, "%*1[ T]%2u:%2u%n:%2u%nZ%n", &hour, &minute, &more, &second, &more, &more) >= 2)
      end += more;
  }
  const std::chrono::year_month_day date{std::chrono::year(year), std::chrono::month(month), std::chrono::day(day)};
  if (end != std::ssize(text) || year < 1 || !date.ok() || hour > 23 || minute > 59 || second > 59 || micro > 999'999)
    return std::nullopt;
  return time_text(std::chrono::sys_days(date) + std::chrono::seconds(hour * 3600 + minute * 60 + second) -
                       std::chrono::minutes(ahead),
                   micro);
}

std::optional<Value> fit_integer(std::uint64_t bits, bool is_negative, Scalar scalar) {
  const auto with_sign = static_cast<std::int64_t>(bits);
  const bool has_32_bits = is_negative ? with_sign >= INT32_MIN : bits <= UINT32_MAX;
  if (scalar == Scalar::Boolean) return bits != 0;
  if (scalar == Scalar::String) return is_negative ? std::to_string(with_sign) : std::to_string(bits);
  if (scalar == Scalar::Sint64) return with_sign;
  if (scalar == Scalar::Sint32 && has_32_bits) return std::int64_t{static_cast<std::int32_t>(bits)};
  if (scalar == Scalar::Uint32 && has_32_bits) return unsigned_value(bits & UINT32_MAX);
  if (scalar == Scalar::Uint64 || (scalar == Scalar::Uint16 && bits <= UINT16_MAX) ||
      (scalar == Scalar::Uint8 && bits <= UINT8_MAX))
    return bits;
  return std::nullopt;
}

std::optional<Value> convert_text(const std::string& text, Scalar scalar) {
  if (scalar == Scalar::DateTime) return read_time(text);
  if (scalar == Scalar::Boolean && (same_folded(text, "true") || same_folded(text, "false")))
    return same_folded(text, "true");
  if (const auto number = clus::read_number<std::uint64_t>(text)) return fit_integer(*number, false, scalar);
  if (const auto number = clus::read_number<std::int64_t>(text)) return convert(*number, {scalar});
  return std::nullopt;
}

std::optional<Value> convert_array(Value value, Scalar scalar) {
  if (scalar == Scalar::Object) return std::holds_alternative<Instances>(value) ? std::optional(value) : std::nullopt;
  if (const auto* text = std::get_if<std::string>(&value)) value = text->empty() ? Texts() : Texts{*text};
  const auto* const texts = std::get_if<Texts>(&value);
  if (scalar == Scalar::String) return texts ? std::optional(std::move(value)) : std::nullopt;
  const auto fits = [scalar](std::uint32_t each) { return fit_integer(each, false, scalar).has_value(); };
  if (const auto* given = std::get_if<Numbers>(&value); given && std::ranges::all_of(*given, fits)) return value;
  if (texts == nullptr) return std::nullopt;
  Numbers numbers;
  for (const std::string& each : *texts) {
    const auto number = convert_text(each, scalar);
    if (!number) return std::nullopt;
    numbers.push_back(static_cast<std::uint32_t>(std::get<std::uint64_t>(*number)));
  }
  return numbers;
}

}  // namespace

std::string name_of(Type type) {
  const auto* const found = std::ranges::find(kScalarNames, type.scalar, &std::pair<Scalar, std::string_view>::first);
  return std::string(found->second) + (type.is_array ? "[]" : "");
}

std::optional<Type> type_named(std::string_view name) {
  for (const auto& [scalar, known] : kScalarNames)
    if (name.substr(0, name.find('[')) == known) return Type{scalar, name.ends_with("[]")};
  return std::nullopt;
}

std::optional<Value> convert(Value value, Type type) {
  const Scalar scalar = type.scalar;
  if (is_null(value)) return value;
  if (type.is_array) return convert_array(std::move(value), scalar);
  if (const auto* number = std::get_if<std::uint64_t>(&value)) return fit_integer(*number, false, scalar);
  if (const auto* number = std::get_if<std::int64_t>(&value))
    return fit_integer(static_cast<std::uint64_t>(*number), *number < 0, scalar);
  if (const auto* truth = std::get_if<bool>(&value))
    return scalar == Scalar::String ? Value(*truth ? "True" : "False") : fit_integer(*truth ? 1 : 0, false, scalar);
  if (const auto* text = std::get_if<std::string>(&value))
    return scalar == Scalar::String ? std::optional(std::move(value)) : convert_text(*text, scalar);
  if (std::holds_alternative<InstancePtr>(value) && (scalar == Scalar::Object || scalar == Scalar::Reference))
    return value;
  return std::nullopt;
}

std::string time_of_filetime(std::uint64_t ticks) {
  constexpr std::uint64_t kEndOf9999 = 2'650'467'743'999'999'999;
  const std::uint64_t microseconds = std::min(ticks, kEndOf9999) / 10;
  return time_text(
      std::chrono::sys_days(std::chrono::year(1601) / 1 / 1) + std::chrono::seconds(microseconds / 1'000'000),
      static_cast<unsigned>(microseconds % 1'000'000));
}

std::optional<long double> read_number(std::string_view text) {
  if (text.starts_with("0x") || text.starts_with("0X")) return clus::read_number<std::uint64_t>(text.substr(2), 16);
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  const std::size_t point = text.find('.');
  const std::string_view decimals = point == text.npos ? "0" : text.substr(point + 1);
  const auto whole = clus::read_number<std::uint64_t>(text.substr(0, point)),
             fraction = clus::read_number<std::uint64_t>(decimals);
  if (!whole || !fraction) return std::nullopt;
  return (*whole + *fraction / std::pow(10.0L, decimals.size())) * (is_negative ? -1 : 1);
}

}  // namespace clus::cim
