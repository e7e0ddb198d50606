// The C interface of text.h to the codec of base/text.hpp.
#include <algorithm>
#include <cstring>

#include "base/text.hpp"
#include "text.h"

namespace {

template <class Unit>
Unit* allocated_copy(const std::basic_string<Unit>& text) {
  auto* const copy = static_cast<Unit*>(allocate((text.size() + 1) * sizeof(Unit)));
  std::copy_n(text.c_str(), text.size() + 1, copy);
  return copy;
}

std::u16string_view units_of(const WCHAR* text) { return reinterpret_cast<const char16_t*>(text); }

}  // namespace

char* to_utf8(const WCHAR* text) { return text ? allocated_copy(clus::to_utf8_lossy(units_of(text))) : nullptr; }

WCHAR* to_utf16(const char* text) {
  return text ? reinterpret_cast<WCHAR*>(allocated_copy(clus::to_utf16(text))) : nullptr;
}

char* argument_in_utf8(const WCHAR* text) {
  return allocated_copy(clus::to_utf8(units_of(text)).value_or(clus::to_utf8_lossy(units_of(text)) + '\xFF'));
}

unsigned long read_utf8(const char** text) {
  const clus::Character first = clus::first_character({*text, strnlen(*text, 4)});
  *text += first.length;
  return first.valid ? first.code : NOT_UTF8;
}

bool is_utf8(const char* text) { return clus::valid_utf8(text) == std::strlen(text); }

bool is_control(unsigned long code) {
  using clus::Invisible;
  const Invisible kind = clus::invisible_kind(static_cast<char32_t>(code));
  return kind == Invisible::Control || kind == Invisible::LineSeparator || kind == Invisible::Direction;
}
