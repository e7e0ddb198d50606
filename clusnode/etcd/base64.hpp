#pragma once
// Base64 (RFC 4648, with padding), which etcd's JSON gateway uses for keys and values.
#include <optional>
#include <string>
#include <string_view>

namespace clus::store {

void append_base64(std::string& text, std::string_view bytes);

// Decodes `text`. Returns nullopt if it is not valid Base64.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace clus::store
