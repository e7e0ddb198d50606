#pragma once
// The arguments of a Windows command line.
#include <string>

namespace clus::launch {

// Quotes an argument by the rules of the C runtime: backslashes are doubled where a quote follows. `escape` goes before
// an inner quote.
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
