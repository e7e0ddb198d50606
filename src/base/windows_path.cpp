#include "base/windows_path.hpp"

#include <windows.h>

#include "base/text.hpp"

namespace clus {

std::wstring to_wide(const std::string& utf8) {
  const std::u16string text = to_utf16(utf8);
  return {text.begin(), text.end()};
}

std::wstring long_path(const std::string& utf8) {
  const std::wstring given = to_wide(utf8);
  std::wstring full(MAX_PATH, L'\0');
  DWORD length = GetFullPathNameW(given.c_str(), static_cast<DWORD>(full.size()), full.data(), nullptr);
  if (length >= full.size()) {
    full.resize(length);
    length = GetFullPathNameW(given.c_str(), static_cast<DWORD>(full.size()), full.data(), nullptr);
    if (length >= full.size()) return {};  // the path grew: another thread has changed the current folder
  }
  full.resize(length);
  while (full.size() > 3 && full.back() == L'\\') full.pop_back();
  if (full.empty() || full.starts_with(L"\\\\?\\") || full.starts_with(L"\\\\.\\")) return full;
  if (full.starts_with(L"\\\\")) return L"\\\\?\\UNC" + full.substr(1);
  return L"\\\\?\\" + full;
}

bool is_link(std::uint32_t attributes, std::uint32_t reparse_tag) noexcept {
  // Links are the reparse points that are "name surrogates", which stand for another file or folder:
  // https://learn.microsoft.com/windows/win32/api/winnt/nf-winnt-isreparsetagnamesurrogate
  return (attributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0 && IsReparseTagNameSurrogate(reparse_tag) != 0;
}

}  // namespace clus
