#include "base/text.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <iterator>
#include <type_traits>

namespace clus {

namespace {

constexpr char32_t kReplacement = 0xFFFD;

bool is_high_surrogate(char32_t unit) { return unit >= 0xD800 && unit < 0xDC00; }
bool is_low_surrogate(char32_t unit) { return unit >= 0xDC00 && unit < 0xE000; }

bool is_control(char32_t code) {
  return code < 0x20 || (code >= 0x7F && code < 0xA0) || code == 0x2028 || code == 0x2029;  // last: line separators
}

// Of Unicode: what is not seen, or changes how its neighbours are seen.
struct CodeRange { char32_t first, last; };
constexpr CodeRange kFormat[] = {
    {0x00AD, 0x00AD}, {0x061C, 0x061C}, {0x180E, 0x180E}, {0x200B, 0x200F},   {0x202A, 0x202E},
    {0x2060, 0x206F}, {0xFEFF, 0xFEFF}, {0xFFF9, 0xFFFB}, {0xE0000, 0xE007F},
};

bool is_noncharacter(char32_t code) { return (code >= 0xFDD0 && code <= 0xFDEF) || (code & 0xFFFE) == 0xFFFE; }

bool is_unseen(char32_t code) {
  if (code >= 0x20 && code < 0x7F) return false;  // nearly all text
  const auto contains = [code](const CodeRange& range) { return code >= range.first && code <= range.last; };
  return is_control(code) || is_noncharacter(code) || std::any_of(std::begin(kFormat), std::end(kFormat), contains);
}

unsigned char byte_at(std::string_view text, std::size_t at) { return static_cast<unsigned char>(text[at]); }

// One code point of UTF-8, or the longest prefix of one that cannot be continued: what Unicode says one U+FFFD is for.
struct Step {
  char32_t code;
  std::size_t length;
  bool valid;
};

// Decodes at `at`, which is inside the text. The range of the second byte excludes overlong forms, surrogates and
// what lies above U+10FFFF.
Step decode(std::string_view text, std::size_t at) {
  const unsigned char lead = byte_at(text, at);
  if (lead < 0x80) return {lead, 1, true};
  if (lead < 0xC2 || lead > 0xF4) return {kReplacement, 1, false};
  const std::size_t length = lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
  unsigned char low = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
  unsigned char high = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
  char32_t code = lead & (0x7Fu >> length);
  for (std::size_t taken = 1; taken < length; ++taken) {
    if (at + taken == text.size()) return {kReplacement, taken, false};
    const unsigned char next = byte_at(text, at + taken);
    if (next < low || next > high) return {kReplacement, taken, false};
    code = (code << 6) | (next & 0x3Fu);
    low = 0x80;
    high = 0xBF;
  }
  return {code, length, true};
}

void append_utf8(std::string& out, char32_t code) {
  const auto tail = [&](int shift) { out += static_cast<char>(0x80 | ((code >> shift) & 0x3F)); };
  if (code < 0x80) {
    out += static_cast<char>(code);
  } else if (code < 0x800) {
    out += static_cast<char>(0xC0 | (code >> 6));
    tail(0);
  } else if (code < 0x10000) {
    out += static_cast<char>(0xE0 | (code >> 12));
    tail(6);
    tail(0);
  } else {
    out += static_cast<char>(0xF0 | (code >> 18));
    tail(12);
    tail(6);
    tail(0);
  }
}

// Every `stride`-th code point from `first` to `last` has its upper case `delta` away.
struct CaseRange {
  std::uint32_t first, last;
  std::int32_t delta;
  std::uint32_t stride;
};

constexpr CaseRange kUpperCase[] = {
#include "base/fold_table.inc"
};

char32_t simple_upper(char32_t code) {
  const auto after = std::upper_bound(std::begin(kUpperCase), std::end(kUpperCase), code,
                                      [](char32_t value, const CaseRange& range) { return value < range.first; });
  if (after == std::begin(kUpperCase)) return code;
  const CaseRange& range = *std::prev(after);
  if (code > range.last || (code - range.first) % range.stride != 0) return code;
  return static_cast<char32_t>(static_cast<std::int32_t>(code) + range.delta);
}

bool is_ascii(char c) { return static_cast<unsigned char>(c) < 0x80; }

// How many characters are the same in both encodings before the first that is not.
template <class Text>
std::size_t plain_start(const Text& text) {
  const auto other = std::find_if(text.begin(), text.end(), [](auto unit) {
    return static_cast<std::make_unsigned_t<decltype(unit)>>(unit) >= 0x80;
  });
  return static_cast<std::size_t>(other - text.begin());
}

char upper_ascii(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - ('a' - 'A')) : c; }

// Folds the text eight bytes at a time, as far as those are ASCII. Returns where it has stopped.
std::size_t fold_plain_words(std::string& text) {
  constexpr std::uint64_t kEach = 0x0101010101010101, kHigh = 0x80 * kEach;
  char* const bytes = text.data();
  std::size_t at = 0;
  for (const std::size_t size = text.size(); at + 8 <= size; at += 8) {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes + at, 8);
    if ((word & kHigh) != 0) break;
    const std::uint64_t lower = (word + (0x80 - 'a') * kEach) & ~(word + (0x7F - 'z') * kEach) & kHigh;
    word ^= lower >> 2;
    std::memcpy(bytes + at, &word, 8);
  }
  return at;
}

void append_hex(std::string& out, char kind, char32_t value, int digits) {
  constexpr char kHex[] = "0123456789ABCDEF";
  out += '\\';
  out += kind;
  for (int digit = digits - 1; digit >= 0; --digit) out += kHex[(value >> (4 * digit)) & 0xF];
}

void append_escape(std::string& out, char32_t control) {
  switch (control) {
    case '\n': out += "\\n"; break;
    case '\r': out += "\\r"; break;
    case '\t': out += "\\t"; break;
    default:
      if (control < 0x80) append_hex(out, 'x', control, 2);
      else if (control < 0x10000) append_hex(out, 'u', control, 4);
      else append_hex(out, 'U', control, 8);
  }
}

bool has_any(std::string_view text, bool (*is_one)(char32_t)) {
  for (std::size_t at = 0; at < text.size();) {
    const Step step = decode(text, at);
    if (!step.valid || is_one(step.code)) return true;
    at += step.length;
  }
  return false;
}

}  // namespace

std::optional<std::string> to_utf8(std::u16string_view text) {
  const std::size_t plain = plain_start(text);
  std::string out;
  out.reserve(text.size());
  out.assign(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(plain));
  for (std::size_t at = plain; at < text.size(); ++at) {
    char32_t code = text[at];
    if (is_low_surrogate(code)) return std::nullopt;
    if (is_high_surrogate(code)) {
      if (at + 1 == text.size() || !is_low_surrogate(text[at + 1])) return std::nullopt;
      code = 0x10000 + ((code - 0xD800) << 10) + (text[++at] - 0xDC00u);
    }
    append_utf8(out, code);
  }
  return out;
}

std::u16string to_utf16(std::string_view text) {
  const std::size_t plain = plain_start(text);
  std::u16string out(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(plain));
  if (plain < text.size()) out.reserve(text.size());
  for (std::size_t at = plain; at < text.size();) {
    const Step step = decode(text, at);
    at += step.length;
    if (step.code < 0x10000) {
      out += static_cast<char16_t>(step.code);
    } else {
      out += static_cast<char16_t>(0xD800 + ((step.code - 0x10000) >> 10));
      out += static_cast<char16_t>(0xDC00 + ((step.code - 0x10000) & 0x3FF));
    }
  }
  return out;
}

std::size_t valid_utf8(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    const Step step = decode(text, at);
    if (!step.valid) break;
    at += step.length;
  }
  return at;
}

bool has_controls(std::string_view text) { return has_any(text, is_control); }
bool has_unseen(std::string_view text) { return has_any(text, is_unseen); }

std::string printable(std::string_view text) {
  if (std::all_of(text.begin(), text.end(), [](char c) { return c >= 0x20 && c < 0x7F; })) return std::string(text);
  std::string out;
  out.reserve(text.size());
  for (std::size_t at = 0; at < text.size();) {
    const Step step = decode(text, at);
    if (step.valid && !is_unseen(step.code)) {
      out += text.substr(at, step.length);
    } else if (step.valid) {
      append_escape(out, step.code);
    } else {
      for (std::size_t bad = 0; bad < step.length; ++bad) append_hex(out, 'x', byte_at(text, at + bad), 2);
    }
    at += step.length;
  }
  return out;
}

std::string fold_case(std::string_view utf8) {
  std::string out(utf8);
  std::size_t at = fold_plain_words(out);
  for (; at < utf8.size() && is_ascii(utf8[at]); ++at) out[at] = upper_ascii(utf8[at]);   // nearly every name ends here
  if (at == utf8.size()) return out;
  out.resize(at);
  while (at < utf8.size()) {
    const Step step = decode(utf8, at);
    if (step.valid) append_utf8(out, simple_upper(step.code));
    else out += utf8.substr(at, step.length);
    at += step.length;
  }
  return out;
}

// A character that is not ASCII has no upper case that is. The last ones are looked at first: names in a row differ there.
bool same_folded(std::string_view a, std::string_view b) {
  if (a.empty() || b.empty()) return a.empty() && b.empty();
  const char last_a = a.back(), last_b = b.back();
  if (is_ascii(last_a) && is_ascii(last_b) && upper_ascii(last_a) != upper_ascii(last_b)) return false;
  if (a == b) return true;
  std::size_t at = 0;
  const std::size_t both = std::min(a.size(), b.size());
  while (at < both && is_ascii(a[at]) && upper_ascii(a[at]) == upper_ascii(b[at])) ++at;
  if (at == both) return a.size() == b.size();
  if (is_ascii(a[at]) || is_ascii(b[at])) return false;
  return fold_case(a.substr(at)) == fold_case(b.substr(at));
}

std::string_view first_label(std::string_view name) { return name.substr(0, name.find('.')); }

}  // namespace clus
