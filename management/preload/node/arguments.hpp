#pragma once
#include <windows.h>

#include <string>
#include <vector>

namespace clus::preload {

// Returns the words of this process's command line, the program first, without quotes. CommandLineToArgvW is avoided
// because it would load shell32.dll under the loader lock.
inline std::vector<std::wstring> own_arguments() {
  std::vector<std::wstring> words;
  bool is_quoted = false, is_in_word = false;
  for (const wchar_t letter : std::wstring_view(GetCommandLineW())) {
    const bool is_blank = !is_quoted && (letter == L' ' || letter == L'\t');
    if (!is_blank && !is_in_word) words.emplace_back();
    is_in_word = !is_blank;
    if (letter == L'"')
      is_quoted = !is_quoted;
    else if (is_in_word)
      words.back() += letter;
  }
  return words;
}

}  // namespace clus::preload
