#pragma once
// The text of LogEvent, whose format is that of FormatMessage.
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace clus::host {

inline constexpr std::size_t kMostLogCharacters = 500;

// Returns the next argument: one of the size of a pointer, or one of 64 bits.
using NextArgument = std::function<std::uint64_t(bool has_64_bits)>;

struct Formatted {
  std::string text{};     // UTF-8, without the final line break
  bool is_wrong = false;  // the format has what FormatMessage does not know, such as %d; the text is the format
};

Formatted format_event(std::u16string_view format, const NextArgument& next);

}  // namespace clus::host
