#include "config/pasted_character.hpp"

#include <algorithm>
#include <cstdio>
#include <span>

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
    {u"\u00A0\u2007\u202F", "a non-breaking space", "write a plain space instead"},
    {u"\u2002\u2003\u2004\u2005\u2006\u2008\u2009\u200A\u3000", "a typographic space", "write a plain space instead"},
    {u"\u00AD\u200B\u200C\u200D\u200E\u200F\u202A\u202B\u202C\u2060\uFEFF", "an invisible character", "delete it"},
    {u"\u2028\u2029\u0085", "a line separator", "write a plain line break instead"},
    {u"\u2010\u2011\u2012\u2013\u2014\u2212", "a typographic dash", "write - instead"},
    {u"\u2026", "an ellipsis", "delete it"},
    {u"\uFF0C\uFF1A\uFF3B\uFF3D\uFF5B\uFF5D", "a full-width punctuation mark", "write that of ASCII instead"},
};

bool continues_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U; }

std::string with_number(const std::string& name, char32_t character) {
  char number[16];
  (void)std::snprintf(number, sizeof number, " (U+%04X)", static_cast<unsigned>(character));
  return name + number;
}

std::optional<PastedCharacter> first_among(std::span<const Lookalikes> rows, std::string_view text) {
  for (const char16_t unit : to_utf16(text))
    for (const Lookalikes& row : rows)
      if (row.characters.find(unit) != std::u16string_view::npos)
        return PastedCharacter{with_number(row.name, unit), row.remedy};
  return std::nullopt;
}

}  // namespace

std::optional<PastedCharacter> non_ascii_at(std::string_view text, std::size_t at) {
  if (static_cast<unsigned char>(text.at(at)) < 0x80U) return std::nullopt;
  while (at > 0 && continues_character(text[at])) --at;
  std::size_t end = at + 1;
  while (end < text.size() && continues_character(text[end])) ++end;
  const std::string_view character = text.substr(at, end - at);
  if (auto known = first_pasted_character(character)) return known;
  const std::u16string units = to_utf16(character);
  const char32_t number = units.size() == 1 ? units[0] : 0x10000U + ((units[0] & 0x3FFU) << 10U | (units[1] & 0x3FFU));
  return PastedCharacter{with_number("the character " + printable(character), number),
                         "delete it, or put it in quotes"};
}

std::optional<PastedCharacter> first_pasted_character(std::string_view text) { return first_among(kLookalikes, text); }

std::optional<PastedCharacter> first_typographic_quote(std::string_view text) {
  return first_among(std::span(kLookalikes).first(1), text);
}

}  // namespace clus::config
