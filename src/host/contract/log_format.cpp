#include "host/contract/log_format.hpp"

#include <algorithm>
#include <cstdio>
#include <optional>
#include <vector>

#include "base/text.hpp"

namespace clus::host {
namespace {

constexpr int kMostWidth = kMostLogCharacters;
constexpr int kFromArgument = -2;  // marks a width or precision given as "*"

// A parsed FormatMessage insert, such as %2!-8.3ws!.
struct Insert {
  std::size_t argument = 0;  // zero-based index of the insert's first argument: a "*" width or precision, or the value
  std::string flags{};
  int width = 0;
  int precision = -1;
  int bits = 32;
  bool is_narrow = false;
  char16_t conversion = u's';

  std::size_t value_argument() const { return argument + (width == kFromArgument) + (precision == kFromArgument); }
};

struct Piece {
  std::u16string text{};
  std::optional<Insert> insert{};  // the insert that follows `text`, if any
};

bool is_one_of(char16_t letter, std::u16string_view letters) { return letters.find(letter) != letters.npos; }

bool skip(std::u16string_view& rest, std::u16string_view beginning) {
  if (!rest.starts_with(beginning)) return false;
  rest.remove_prefix(beginning.size());
  return true;
}

int take_number(std::u16string_view& rest, std::size_t most_digits = std::u16string_view::npos) {
  int number = 0;
  for (; most_digits > 0 && !rest.empty() && is_one_of(rest[0], u"0123456789"); --most_digits, rest.remove_prefix(1))
    number = std::min(number * 10 + (rest[0] - u'0'), kMostWidth);
  return number;
}

// Parses the printf-style specification between an insert's exclamation marks. Returns whether it is valid.
bool read_style(std::u16string_view rest, Insert& insert) {
  for (; !rest.empty() && is_one_of(rest[0], u"-+ #0"); rest.remove_prefix(1))
    insert.flags += static_cast<char>(rest[0]);
  insert.width = skip(rest, u"*") ? kFromArgument : take_number(rest);
  if (skip(rest, u".")) insert.precision = skip(rest, u"*") ? kFromArgument : take_number(rest);
  constexpr int kPointerBits = 8 * sizeof(void*);
  bool is_wide = false;
  if (skip(rest, u"I64") || skip(rest, u"ll"))
    insert.bits = 64;
  else if (skip(rest, u"I32") || skip(rest, u"l") || skip(rest, u"w"))
    is_wide = true;
  else if (skip(rest, u"I") || skip(rest, u"z") || rest == u"p")
    insert.bits = kPointerBits;
  else if (skip(rest, u"h"))
    insert.bits = 16;
  if (rest.size() != 1) return false;
  insert.conversion = rest[0];
  insert.is_narrow = insert.bits == 16 || (is_one_of(rest[0], u"SC") && !is_wide);
  return is_one_of(rest[0], u"sScCdiuxXop");
}

// Splits a format string into literal text and inserts. Returns nullopt if the format is invalid for FormatMessage.
std::optional<std::vector<Piece>> pieces_of(std::u16string_view rest) {
  std::vector<Piece> pieces(1);
  while (!rest.empty() && !rest.starts_with(u"%0")) {
    if (rest.size() == 1 || !skip(rest, u"%")) {
      pieces.back().text += rest[0];
      rest.remove_prefix(1);
    } else if (const int number = take_number(rest, 2); number > 0) {
      Insert insert{static_cast<std::size_t>(number - 1)};
      if (skip(rest, u"!")) {
        const std::size_t end = rest.find(u'!');
        if (end == rest.npos || !read_style(rest.substr(0, end), insert)) return std::nullopt;
        rest.remove_prefix(end + 1);
      }
      pieces.back().insert = insert;
      pieces.emplace_back();
    } else {
      const std::size_t escape = std::u16string_view(u"nrtb% .!").find(rest[0]);
      if (escape == rest.npos) return std::nullopt;
      pieces.back().text += u"\n\r\t % .!"[escape];
      rest.remove_prefix(1);
    }
  }
  return pieces;
}

// Reads all arguments up to the highest that an insert uses. Variadic arguments can only be read in order, and on x86
// only with their correct sizes.
std::vector<std::uint64_t> arguments_of(const std::vector<Piece>& pieces, const NextArgument& next) {
  std::vector<bool> has_64_bits;
  for (const Piece& piece : pieces) {
    if (!piece.insert) continue;
    const std::size_t at = piece.insert->value_argument();
    has_64_bits.resize(std::max(has_64_bits.size(), at + 1));
    if (piece.insert->bits == 64) has_64_bits[at] = true;
  }
  std::vector<std::uint64_t> arguments;
  for (const bool each : has_64_bits) arguments.push_back(next(each));
  return arguments;
}

// Returns the string at `address`. Reads at most `precision` characters, so a string with a precision needs no
// terminator.
template <class Letter>
std::basic_string_view<Letter> text_at(std::uint64_t address, int precision) {
  const auto* const text = reinterpret_cast<const Letter*>(static_cast<std::uintptr_t>(address));
  std::size_t size = 0;
  while (static_cast<int>(size) < (precision < 0 ? kMostWidth : precision) && text[size] != 0) ++size;
  return {text, size};
}

std::u16string as_text(const Insert& insert, std::uint64_t value) {
  std::u16string text;
  if (is_one_of(insert.conversion, u"cC"))
    text = static_cast<char16_t>(insert.is_narrow ? value & 0xFF : value);
  else if (value == 0)
    text = u"(null)";
  else if (insert.is_narrow)
    text = to_utf16(text_at<char>(value, insert.precision));
  else
    text = text_at<char16_t>(value, insert.precision);
  const auto width = static_cast<std::size_t>(insert.width);
  const std::u16string blanks(width - std::min(width, text.size()), u' ');
  return insert.flags.find('-') == std::string::npos ? blanks + text : text + blanks;
}

std::u16string as_number(const Insert& insert, std::uint64_t value) {
  const bool is_pointer = insert.conversion == u'p';
  const int unused = 64 - insert.bits;
  const auto number = is_one_of(insert.conversion, u"di")
                          ? static_cast<unsigned long long>(static_cast<std::int64_t>(value << unused) >> unused)
                          : static_cast<unsigned long long>(value << unused >> unused);
  const std::string style = "%" + insert.flags + "*.*ll" + (is_pointer ? 'X' : static_cast<char>(insert.conversion));
  char digits[kMostWidth + 8];
  std::snprintf(digits, sizeof digits, style.c_str(), insert.width, is_pointer ? insert.bits / 4 : insert.precision,
                number);
  return to_utf16(digits);
}

std::u16string filled(Insert insert, const std::vector<std::uint64_t>& arguments) {
  const auto star = [&] { return std::clamp(static_cast<int>(arguments[insert.argument++]), -kMostWidth, kMostWidth); };
  if (insert.width == kFromArgument) insert.width = star();
  if (insert.precision == kFromArgument) insert.precision = star();
  if (insert.width < 0) {
    insert.flags += '-';
    insert.width = -insert.width;
  }
  const std::uint64_t value = arguments[insert.argument];
  return is_one_of(insert.conversion, u"sScC") ? as_text(insert, value) : as_number(insert, value);
}

}  // namespace

Formatted format_event(std::u16string_view format, const NextArgument& next) {
  const auto pieces = pieces_of(format);
  std::u16string text;
  if (pieces) {
    const std::vector<std::uint64_t> arguments = arguments_of(*pieces, next);
    for (const Piece& piece : *pieces) {
      text += piece.text;
      if (piece.insert && text.size() < kMostLogCharacters) text += filled(*piece.insert, arguments);
    }
  } else {
    text = format;  // the format is invalid and the argument types are unknown, so log it verbatim
  }
  text.resize(std::min(text.find_last_not_of(u"\r\n") + 1, kMostLogCharacters));
  return {to_utf8_lossy(text), !pieces};
}

}  // namespace clus::host
