#include "resutils/edge.hpp"

#include "base/text.hpp"
#include "property_list/property_list.hpp"

namespace clus::resutils {

Text wide(std::string_view utf8) {
  const std::u16string units = to_utf16(utf8);
  return {units.begin(), units.end()};
}

Result<std::string> narrow(TextView text) {
  auto utf8 = to_utf8(std::u16string(text.begin(), text.end()));
  if (!utf8) return Error::InvalidName;
  return *std::move(utf8);
}

bool same_name(TextView a, TextView b) {
  const auto first = narrow(a), second = narrow(b);
  return first && second ? same_folded(*first, *second) : a == b;
}

std::string bytes_of(TextView text) {
  return std::string(bytes_at(text.data(), text.size() * sizeof(WCHAR))).append(sizeof(WCHAR), '\0');
}

Text text_of(std::string_view bytes) {
  const std::u16string units = property_list::text_in(bytes);
  return {units.begin(), units.end()};
}

Local local_copy(std::string_view bytes) {
  if (bytes.empty()) return nullptr;
  Local copy(LocalAlloc(LPTR, bytes.size() + 3 * sizeof(WCHAR)));  // room for an odd byte and two terminators
  if (!copy) throw std::bad_alloc();
  std::memcpy(copy.get(), bytes.data(), bytes.size());
  return copy;
}

Status put_text(TextView text, LPWSTR buffer, DWORD* cch) {
  if (!cch) return Error::InvalidParameter;
  const bool fits = buffer && *cch > text.size();
  *cch = static_cast<DWORD>(text.size() + 1);
  if (!fits) return Error::MoreData;
  buffer[text.copy(buffer, text.size())] = 0;
  return {};
}

}  // namespace clus::resutils
