#pragma once
// Quotes arguments for a Windows command line.
#include <string>

namespace clus::launch {

// Quotes an argument by the rules of the C runtime: backslashes before a quote are doubled. `escape` is the character
// to put before an embedded quote.
inline std::wstring in_quotes(const std::wstring& argument, wchar_t escape) {
  std::wstring text = L"\"";
  std::size_t backslashes = 0;
  for (const wchar_t letter : argument) {
    if (letter == L'"') text.append(backslashes, L'\\') += escape;
    backslashes = letter == L'\\' ? backslashes + 1 : 0;
    text += letter;
  }
  return text.append(backslashes, L'\\') + L'"';
}

inline std::wstring for_program(const std::wstring& argument) {
  const bool is_plain = !argument.empty() && argument.find_first_of(L" \t\"") == std::wstring::npos;
  return is_plain ? argument : in_quotes(argument, L'\\');
}

}  // namespace clus::launch
