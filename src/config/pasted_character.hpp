#pragma once
// Finds the characters that word processors, mail and web pages substitute for ASCII, and names them for error
// messages. All functions are thread-safe.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace clus::config {

struct PastedCharacter {
  std::string name;    // for example, "a typographic quote (U+201C)"
  std::string remedy;  // advice for the user, such as "write - instead"
};

// Describes the character that contains the byte at offset `at`. Returns nothing if that character is ASCII.
std::optional<PastedCharacter> non_ascii_at(std::string_view text, std::size_t at);

// Describes the first typographic quote, dash, space or other ASCII lookalike in the text. Ignores non-English letters.
std::optional<PastedCharacter> first_pasted_character(std::string_view text);

// Describes the first typographic double quote in the text. Ignores single quotes, which are common as apostrophes.
std::optional<PastedCharacter> first_typographic_quote(std::string_view text);

}  // namespace clus::config
