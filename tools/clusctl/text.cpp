#include "text.hpp"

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

bool same_name(const std::string& a, const std::string& b) { return clus::same_folded(a, b); }

}  // namespace clusctl
