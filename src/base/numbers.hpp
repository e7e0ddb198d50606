#pragma once
// Parses whole numbers.
#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

namespace clus {

// Returns the number that makes up the whole text, or nullopt if there is none or it does not fit.
template <class Number>
std::optional<Number> read_number(std::string_view text, int base = 10) {
  Number number = 0;
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number, base);
  return read.ec == std::errc() && read.ptr == end ? std::optional(number) : std::nullopt;
}

// Like read_number(), but also takes a hexadecimal number after 0x.
template <class Number = std::uint32_t>
std::optional<Number> read_decimal_or_hex(std::string_view text) {
  const bool is_hex = (text.starts_with("0x") || text.starts_with("0X")) && !text.substr(2).starts_with('-');
  return is_hex ? read_number<Number>(text.substr(2), 16) : read_number<Number>(text);
}

// Returns a number that the library has stored in decimal, such as a node's. Returns 0 for any other text.
template <class Number = std::uint32_t>
Number stored_number(std::string_view text) {
  return read_number<Number>(text).value_or(0);
}

}  // namespace clus
