#include "text.hpp"

#include <algorithm>
#include <cstdlib>

#include "base/text.hpp"

namespace clusctl {

Wide wide(const std::string& text) {
  WCHAR* converted = to_utf16(text.c_str());
  Wide result(converted);
  std::free(converted);
  return result;
}

std::string narrow(const WCHAR* text) {
  if (!text) return {};
  char* converted = to_utf8(text);
  std::string result(converted);
  std::free(converted);
  return result;
}

std::string one_line(std::string text) {
  make_one_line(text.data(), text.size());
  text.resize(std::char_traits<char>::length(text.c_str()));
  return text;
}

std::string joined(const std::vector<std::string>& words, const std::string& separator) {
  std::string text;
  for (const auto& word : words) text += (text.empty() ? "" : separator) + word;
  return text;
}

std::vector<std::string> split_at_commas(const std::string& text) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t comma = std::min(text.find(',', at), text.size());
    if (comma > at) parts.push_back(text.substr(at, comma - at));
    at = comma + 1;
  }
  return parts;
}

std::string for_shell(const std::string& word) {
#if defined(_WIN32)  // PowerShell; cmd.exe takes double quotes only, and expands none of these
  constexpr const char *kExpanded = "$`\"", *kQuote = "''";
#else
  constexpr const char *kExpanded = "$`\"\\!", *kQuote = "'\\''";
#endif
  if (word.find_first_of(kExpanded) == std::string::npos) return '"' + word + '"';
  std::string text = "'";
  for (const char letter : word) text += letter == '\'' ? std::string(kQuote) : std::string(1, letter);
  return text + "'";
}

bool same_name(const std::string& a, const std::string& b) { return clus::same_folded(a, b); }

}  // namespace clusctl
