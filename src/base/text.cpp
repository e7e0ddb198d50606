#include "base/text.hpp"

#include <algorithm>
#include <boost/nowide/utf/utf.hpp>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <iterator>

namespace clus {

namespace {

namespace utf = boost::nowide::utf;

struct InvisibleRange {
  char32_t first, last;
  Invisible kind;
};

constexpr InvisibleRange kInvisible[] = {
#include "base/invisible_table.inc"
};

// Appends `text` to `out`, with U+FFFD for each invalid unit. Returns whether all units were valid. convert_string() of
// Boost 1.74 would also drop the valid character after an invalid unit.
template <class From, class To>
bool convert(std::basic_string_view<From> text, std::basic_string<To>& out) {
  To block[256];  // appending unit by unit takes nearly twice as long
  To* filled = block;
  bool is_valid = true;
  for (const From *next = text.data(), *const end = next + text.size(); next != end;) {
    const From* const first = next;
    utf::code_point code = utf::utf_traits<From>::decode(next, end);
    if (code == utf::illegal || code == utf::incomplete) {
      is_valid = false;
      code = 0xFFFD;
      next = first + 1;
    }
    filled = utf::utf_traits<To>::encode(code, filled);
    if (next != end && std::end(block) - filled >= utf::utf_traits<To>::max_width) continue;
    out.append(block, static_cast<std::size_t>(filled - block));
    filled = block;
  }
  return is_valid;
}

bool is_control(char32_t code) {
  const Invisible kind = invisible_kind(code);
  return kind == Invisible::Control || kind == Invisible::LineSeparator;
}

bool is_unseen(char32_t code) {
  const Invisible kind = invisible_kind(code);
  return kind != Invisible::None && kind != Invisible::NonBreakingSpace && kind != Invisible::Space;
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

std::string escape_of(char32_t code, bool is_byte) {
  if (code == '\n' || code == '\r' || code == '\t') return code == '\n' ? "\\n" : code == '\r' ? "\\r" : "\\t";
  char text[16];
  std::snprintf(text, sizeof text, is_byte ? "\\x%02X" : code < 0x10000 ? "\\u%04X" : "\\U%08X", static_cast<unsigned>(code));
  return text;
}

bool has_any(std::string_view text, bool (*is_one)(char32_t)) {
  for (std::size_t at = 0; at < text.size();) {
    const Character step = first_character(text.substr(at));
    if (!step.valid || is_one(step.code)) return true;
    at += step.length;
  }
  return false;
}

}  // namespace

std::optional<std::string> to_utf8(std::u16string_view text) {
  std::optional<std::string> out(std::in_place);
  if (!convert(text, *out)) out.reset();
  return out;
}

std::string to_utf8_lossy(std::u16string_view text) {
  std::string out;
  convert(text, out);
  return out;
}

std::u16string to_utf16(std::string_view text) {
  std::u16string out;
  convert(text, out);
  return out;
}

Character first_character(std::string_view text) {
  auto next = text.begin();
  const utf::code_point code = utf::utf_traits<char>::decode(next, text.end());
  if (code == utf::illegal || code == utf::incomplete) return {0xFFFD, 1, false};
  return {code, static_cast<std::size_t>(next - text.begin()), true};
}

Invisible invisible_kind(char32_t code) {
  if (code >= 0x20 && code < 0x7F) return Invisible::None;  // nearly all text
  const auto range = std::ranges::lower_bound(kInvisible, code, {}, &InvisibleRange::last);
  return range != std::end(kInvisible) && range->first <= code ? range->kind : Invisible::None;
}

std::size_t valid_utf8(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    const Character step = first_character(text.substr(at));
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
    const Character step = first_character(text.substr(at));
    if (step.valid && !is_unseen(step.code)) {
      out += text.substr(at, step.length);
    } else {
      out += escape_of(step.valid ? step.code : static_cast<unsigned char>(text[at]), step.length == 1);
    }
    at += step.length;
  }
  return out;
}

std::string in_quotes(std::string_view text) { return '"' + printable(text) + '"'; }

std::string as_c_string(std::string_view text) {
  std::string escaped;
  for (const char each : text) escaped.append(each == '"' || each == '\\' ? 1 : 0, '\\') += each;
  return in_quotes(escaped);
}

std::string fold_case(std::string_view utf8) {
  std::string out(utf8);
  std::size_t at = fold_plain_words(out);
  for (; at < utf8.size() && is_ascii(utf8[at]); ++at) out[at] = upper_ascii(utf8[at]);   // nearly every name ends here
  if (at == utf8.size()) return out;
  out.resize(at);
  while (at < utf8.size()) {
    const Character step = first_character(utf8.substr(at));
    if (step.valid) utf::utf_traits<char>::encode(simple_upper(step.code), std::back_inserter(out));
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

std::string_view trimmed(std::string_view text, std::string_view blanks) {
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

std::string_view first_label(std::string_view name) { return name.substr(0, name.find('.')); }

}  // namespace clus
