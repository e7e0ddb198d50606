#pragma once
// Parses GUIDs in their form with hyphens, with or without braces.
#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace clus {

// Returns the GUID in lower case and without braces, or nullopt if the text is not a GUID.
std::optional<std::string> plain_guid(std::string_view text);

// Returns the bytes of a GUID in the order of its text.
std::optional<std::array<std::uint8_t, 16>> guid_bytes(std::string_view text);

// Returns Windows' GUID structure. The type is a parameter, because this layer does not see the public headers.
template <class Guid>
std::optional<Guid> parse_guid(std::string_view text) {
  const auto bytes = guid_bytes(text);
  if (!bytes) return std::nullopt;
  const auto word = [&](std::size_t at) { return static_cast<std::uint16_t>(bytes->at(at) << 8U | bytes->at(at + 1)); };
  Guid guid{std::uint32_t{word(0)} << 16U | word(2), word(4), word(6), {}};
  std::copy(bytes->begin() + 8, bytes->end(), guid.Data4);
  return guid;
}

}  // namespace clus
