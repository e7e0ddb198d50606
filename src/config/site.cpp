#include "config/site.hpp"

#include <charconv>

#include "base/ip_address.hpp"

namespace clus::config {

std::optional<Endpoint> parse_endpoint(std::string_view text) {
  if (parse_ip(std::string(text))) return Endpoint{std::string(text)};
  Endpoint endpoint;
  if (const auto colon = text.rfind(':'); colon != std::string_view::npos && !text.ends_with(']')) {
    const char* const end = text.data() + text.size();
    const auto read = std::from_chars(text.data() + colon + 1, end, endpoint.port);
    if (read.ec != std::errc() || read.ptr != end || endpoint.port == 0) return std::nullopt;
    text = text.substr(0, colon);
  }
  const bool in_brackets = text.starts_with('[') && text.ends_with(']');
  endpoint.host = in_brackets ? text.substr(1, text.size() - 2) : text;
  if (in_brackets ? !parse_ip(endpoint.host) : !is_host_name(endpoint.host)) return std::nullopt;
  return endpoint;
}

}  // namespace clus::config
