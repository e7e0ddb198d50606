#pragma once
// Formats the text of the LogEvent callback, whose format strings use the syntax of FormatMessage.
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace clus::host {

inline constexpr std::size_t kMostLogCharacters = 500;

// A function that returns the next variadic argument, read as a 64-bit value or as a pointer-sized value.
using NextArgument = std::function<std::uint64_t(bool has_64_bits)>;

struct Formatted {
  std::string text{};     // the formatted message in UTF-8, without trailing line breaks
  bool is_wrong = false;  // the format is invalid for FormatMessage (such as %d), so `text` is the raw format
};

Formatted format_event(std::u16string_view format, const NextArgument& next);

}  // namespace clus::host
