#pragma once
// Text at the edge is UTF-16 (a WCHAR of 16 bits on every platform); inside it is UTF-8 that is known to be valid.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace clus {

// UTF-8 of well-formed UTF-16; nothing for an unpaired surrogate.
std::optional<std::string> to_utf8(std::u16string_view text);

// Converts to UTF-8, with U+FFFD for each unpaired surrogate.
std::string to_utf8_lossy(std::u16string_view text);

// UTF-16 of UTF-8. Bytes that are not valid UTF-8 become U+FFFD: such text can only come from a damaged store.
std::u16string to_utf16(std::string_view text);

// A character of UTF-8 text. An invalid byte counts as U+FFFD with a length of 1.
struct Character {
  char32_t code;
  std::size_t length;
  bool valid;
};
Character first_character(std::string_view text);

// The kinds of characters that show no glyph. The plain space is None, and noncharacters count as Format.
enum class Invisible { None, Control, LineSeparator, Direction, Format, NonBreakingSpace, Space };
Invisible invisible_kind(char32_t code);

// How many bytes of the text, from its start, are valid UTF-8: all of them when it is.
std::size_t valid_utf8(std::string_view text);

// Whether there are control characters, also those of Unicode, or bytes that are not UTF-8.
bool has_controls(std::string_view text);

// Returns whether the text has invalid bytes, or an invisible character other than a space. Names have neither.
bool has_unseen(std::string_view text);

// Text for one line of a log or an error message that reads as what it is: what has_unseen() means becomes escapes such as
// \n, \x1B or \u202E; everything else, the backslash included, stays.
std::string printable(std::string_view text);

// Puts printable() text in double quotes for a message. The second form also escapes quotes and backslashes, as C does.
std::string in_quotes(std::string_view text);
std::string as_c_string(std::string_view text);

// Key under which two names compare equal in any case: simple upper-casing of every code point, as the registry
// and the name rules of Windows do it, independent of locale and platform. A character whose upper case does not
// lead back to it (dotless i, long s, final sigma) stays. Bytes that are not UTF-8 stay too.
std::string fold_case(std::string_view utf8);
bool same_folded(std::string_view a, std::string_view b);     // whether the keys of both are equal

// Returns the text without the `blanks` at both ends.
std::string_view trimmed(std::string_view text, std::string_view blanks = " \t\r\n");

// First label of a DNS name ("n1.example.org" -> "n1"); the whole text when there is no dot.
std::string_view first_label(std::string_view name);

}  // namespace clus
