#include "config/pasted_character.hpp"

#include <algorithm>
#include <span>

#include "base/format.hpp"
#include "base/text.hpp"

namespace clus::config {
namespace {

struct Lookalikes {
  std::u16string_view characters;
  const char* name;
  const char* remedy;
};

// Unicode characters that look like ASCII. The double quotes must stay the first row, for first_typographic_quote().
constexpr Lookalikes kLookalikes[] = {
    {u"\u201C\u201D\u201E\u201F\u00AB\u00BB\u2033\uFF02", "a typographic quote", "write \" instead"},
    {u"\u2018\u2019\u201A\u201B\u2039\u203A\u2032\u00B4", "a typographic single quote", "write \" instead"},
    {u"\u2010\u2011\u2012\u2013\u2014\u2212", "a typographic dash", "write - instead"},
    {u"\u2026", "an ellipsis", "delete it"},
    {u"\uFF0C\uFF1A\uFF3B\uFF3D\uFF5B\uFF5D", "a full-width punctuation mark", "write that of ASCII instead"},
};

bool continues_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U; }

std::string with_number(const std::string& name, char32_t character) {
  return name + " (U+" + upper_ascii(hex_digits(character, 4)) + ')';
}

std::optional<PastedCharacter> as_invisible(char32_t code) {
  const Invisible kind = code < 0x80 ? Invisible::None : invisible_kind(code);
  if (kind == Invisible::None) return std::nullopt;
  if (kind == Invisible::LineSeparator)
    return {{with_number("a line separator", code), "write a plain line break instead"}};
  if (kind != Invisible::Space && kind != Invisible::NonBreakingSpace)
    return {{with_number("an invisible character", code), "delete it"}};
  return {{with_number(kind == Invisible::Space ? "a typographic space" : "a non-breaking space", code),
           "write a plain space instead"}};
}

std::optional<PastedCharacter> first_among(std::span<const Lookalikes> rows, bool with_invisible,
                                           std::string_view text) {
  for (const char16_t unit : to_utf16(text)) {
    for (const Lookalikes& row : rows)
      if (row.characters.find(unit) != std::u16string_view::npos)
        return PastedCharacter{with_number(row.name, unit), row.remedy};
    if (auto invisible = with_invisible ? as_invisible(unit) : std::nullopt) return invisible;
  }
  return std::nullopt;
}

}  // namespace

std::optional<PastedCharacter> non_ascii_at(std::string_view text, std::size_t at) {
  if (static_cast<unsigned char>(text.at(at)) < 0x80U) return std::nullopt;
  while (at > 0 && continues_character(text[at]) && static_cast<unsigned char>(text[at - 1]) >= 0x80U) --at;
  const Character found = first_character(text.substr(at));
  if (!found.valid) return PastedCharacter{"a character that is not UTF-8", "save the file as UTF-8"};
  const std::string_view character = text.substr(at, found.length);
  if (auto known = first_pasted_character(character)) return known;
  return PastedCharacter{with_number("the character " + printable(character), found.code),
                         "delete it, or put it in quotes"};
}

std::optional<PastedCharacter> first_pasted_character(std::string_view text) {
  return first_among(kLookalikes, true, text);
}

std::optional<PastedCharacter> first_typographic_quote(std::string_view text) {
  return first_among(std::span(kLookalikes).first(1), false, text);
}

}  // namespace clus::config
