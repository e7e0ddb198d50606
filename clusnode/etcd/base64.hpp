#pragma once
// Base64 (RFC 4648, with padding), in which etcd's gateway writes keys and values.
#include <optional>
#include <string>
#include <string_view>

namespace clus::store {

void append_base64(std::string& text, std::string_view bytes);

// Nothing when the text is no base64.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace clus::store
