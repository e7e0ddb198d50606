#pragma once
// Escapes text for XML. A character that XML forbids becomes U+FFFD.
#include <string>
#include <string_view>

namespace clus {

inline std::string xml_escaped(std::string_view text) {
  constexpr const char* kEntities[] = {"&lt;", "&gt;", "&amp;", "&quot;"};
  std::string escaped;
  for (const char each : text) {
    if (const std::size_t at = std::string_view("<>&\"").find(each); at != std::string_view::npos)
      escaped += kEntities[at];
    else if (std::string_view("\t\n\r").find(each) != std::string_view::npos)
      escaped += "&#" + std::to_string(each) + ';';
    else if (static_cast<unsigned char>(each) < ' ')
      escaped += "\xEF\xBF\xBD";
    else
      escaped += escaped.ends_with("\xEF\xBF") && (each == '\xBE' || each == '\xBF') ? '\xBD' : each;
  }
  return escaped;
}

inline std::string xml_attribute(const std::string& name, std::string_view value) {
  return ' ' + name + "=\"" + xml_escaped(value) + '"';
}

}  // namespace clus
