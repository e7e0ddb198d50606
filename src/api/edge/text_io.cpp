#include "api/edge/text_io.hpp"

#include <algorithm>
#include <cstring>

#include "api/edge/guard.hpp"
#include "base/limit.hpp"
#include "base/log.hpp"
#include "base/text.hpp"

namespace clus::api {

static_assert(sizeof(WCHAR) == sizeof(char16_t));

Result<std::string> read_text(LPCWSTR text, std::size_t limit) {
  if (!text) return Error::InvalidParameter;
  std::size_t length = 0;
  while (length <= limit && text[length] != 0) ++length;
  if (length > limit)
    return limit::exceeded(Error::InvalidName, "A string argument has", limit::count(limit, "characters"),
                           "Shorten it, or end it with a null character. Object names have a lower limit.");
  auto utf8 = to_utf8({reinterpret_cast<const char16_t*>(text), length});
  if (!utf8)
    return cause::keep(Error::InvalidName, "A string argument is not valid UTF-16: it has an unpaired surrogate.");
  return std::move(*utf8);
}

namespace {

// Each element of `units` is one character of the result. The buffer need not be aligned.
template <class Units>
Status copy_units(const Units& units, LPWSTR buffer, LPDWORD count) {
  const DWORD capacity = *count;
  *count = static_cast<DWORD>(units.size());
  if (!buffer || capacity < units.size() + 1) return Error::MoreData;
  const auto put = [&buffer](WCHAR unit) { std::memcpy(buffer++, &unit, sizeof unit); };
  for (const auto unit : units) put(static_cast<WCHAR>(unit));
  put(0);
  return {};
}

}  // namespace

// Most names are ASCII, which needs no converted copy.
Status copy_out(std::string_view text, LPWSTR buffer, LPDWORD count) {
  for (const char byte : text)
    if (static_cast<unsigned char>(byte) >= 0x80) return copy_units(to_utf16(text), buffer, count);
  return copy_units(text, buffer, count);
}

Status copy_out_optional(std::string_view text, LPWSTR buffer, LPDWORD count) {
  if (!count) return buffer ? Error::InvalidParameter : Error::None;
  const Status copied = copy_out(text, buffer, count);
  return buffer ? copied : Status();
}

Status copy_out_list(const std::vector<std::string>& texts, LPWSTR buffer, LPDWORD bytes) {
  std::u16string units;
  for (const std::string& text : texts) units.append(to_utf16(text)) += u'\0';
  units += u'\0';
  const DWORD capacity = *bytes;
  *bytes = static_cast<DWORD>(units.size() * sizeof(WCHAR));
  if (!buffer || capacity < *bytes) return Error::MoreData;
  std::memcpy(buffer, units.data(), *bytes);
  return {};
}

void copy_field(std::string_view text, WCHAR* field, std::size_t capacity) {
  const std::u16string units = to_utf16(text);
  std::fill(field, field + capacity, WCHAR{0});
  std::memcpy(field, units.data(), std::min(units.size(), capacity - 1) * sizeof(WCHAR));
}

}  // namespace clus::api
