#pragma once
// Parses GUIDs that users type.
#include <cctype>
#include <optional>
#include <string>
#include <string_view>

namespace clus {

// Returns the GUID in lower case and without braces, or nullopt if the text is not a GUID.
inline std::optional<std::string> plain_guid(std::string_view text) {
  if (text.starts_with('{') && text.ends_with('}')) text = text.substr(1, text.size() - 2);
  std::string guid = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  if (text.size() != guid.size()) return std::nullopt;
  for (std::size_t i = 0; i < guid.size(); ++i) {
    const auto given = static_cast<unsigned char>(text[i]);
    if (guid[i] == '-' ? given != '-' : std::isxdigit(given) == 0) return std::nullopt;
    guid[i] = static_cast<char>(std::tolower(given));
  }
  return guid;
}

}  // namespace clus
