#include "config/site.hpp"

#include "base/ip_address.hpp"

namespace clus::config {

std::optional<Endpoint> parse_endpoint(std::string_view text) {
  if (parse_ip(std::string(text))) return Endpoint{std::string(text)};
  const auto split = split_port(text, kDaemonPort);
  if (!split || (split->in_brackets ? !parse_ip(split->host) : !is_host_name(split->host))) return std::nullopt;
  return Endpoint{split->host, split->port};
}

}  // namespace clus::config
