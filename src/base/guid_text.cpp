#include "base/guid_text.hpp"

#include <boost/uuid/string_generator.hpp>
#include <boost/uuid/uuid_io.hpp>
#include <stdexcept>

namespace clus {
namespace {

std::optional<boost::uuids::uuid> read_uuid(std::string_view text) try {
  constexpr std::size_t kWithHyphens = 36;  // Boost also takes a GUID without them
  if (text.size() != kWithHyphens + (text.starts_with('{') ? 2 : 0) || text.find('-') > 9) return std::nullopt;
  return boost::uuids::string_generator()(text.begin(), text.end());
} catch (const std::runtime_error&) {
  return std::nullopt;
}

}  // namespace

std::optional<std::string> plain_guid(std::string_view text) {
  const auto uuid = read_uuid(text);
  return uuid ? std::optional(to_string(*uuid)) : std::nullopt;
}

std::optional<std::array<std::uint8_t, 16>> guid_bytes(std::string_view text) {
  const auto uuid = read_uuid(text);
  if (!uuid) return std::nullopt;
  std::array<std::uint8_t, 16> bytes{};
  std::ranges::copy(*uuid, bytes.begin());
  return bytes;
}

}  // namespace clus
