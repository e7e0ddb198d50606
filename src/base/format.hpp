#pragma once
// Formats lists, bytes, numbers and times as text. The templates of fmt and Boost stay in the source file, because each
// unit that includes them takes seconds longer to compile.
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus {

std::string joined(const std::vector<std::string>& items, std::string_view separator);

// Joins the texts that `text_of` makes of the items.
template <class Items, class TextOf>
std::string joined(const Items& items, std::string_view separator, const TextOf& text_of) {
  std::vector<std::string> texts;
  for (const auto& item : items) texts.emplace_back(std::invoke(text_of, item));
  return joined(texts, separator);
}

// Convert between bytes and pairs of hexadecimal digits. The digits that are written are in lower case.
std::string to_hex(std::string_view bytes);
std::string to_hex(std::string_view bytes, std::string_view separator);
std::optional<std::string> from_hex(std::string_view digits);

// Returns the bytes of a contiguous container.
template <class Container>
std::string_view bytes_in(const Container& all) {
  return {reinterpret_cast<const char*>(std::data(all)), std::size(all) * sizeof *std::data(all)};
}

// Returns a number in lower-case hexadecimal, without 0x, and padded with zeros to `width`.
std::string hex_digits(std::uint64_t number, int width = 1);

// Formats a control code or a status as Windows does: 0x0100005A.
std::string code_in_hex(std::uint32_t code);

// Formats a time in UTC by a pattern of strftime. Appends a point and `fraction_digits` digits, unless that is 0.
std::string utc_text(std::int64_t unix_us, std::string_view pattern, std::size_t fraction_digits = 0);

// Change the case of ASCII letters only, whatever the locale.
std::string lower_ascii(std::string_view text);
std::string upper_ascii(std::string_view text);

}  // namespace clus
