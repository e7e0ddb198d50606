#include "base/health_check.hpp"

#include <algorithm>

namespace clus {

std::optional<HealthCheck> HealthCheck::parse(const std::string& url) {
  constexpr std::size_t kLongestUrl = 2'000;
  constexpr std::uint16_t kHttpPort = 80;
  const bool is_http = url.starts_with("http://");
  const bool is_plain = std::all_of(url.begin(), url.end(), [](char c) { return c > ' ' && c <= '~' && c != '#'; });
  if (!is_plain || url.size() > kLongestUrl || (!is_http && !url.starts_with("tcp://"))) return std::nullopt;

  const std::string rest = url.substr(url.find("//") + 2);
  const std::size_t slash = rest.find('/');
  if (slash != std::string::npos && !is_http) return std::nullopt;
  HealthCheck check{.url = url, .host = rest.substr(0, slash)};
  if (is_http) {
    check.port = kHttpPort;
    check.path = slash == std::string::npos ? "/" : rest.substr(slash);
  }

  const auto split = split_port(check.host, check.port);
  const auto address = split ? parse_ip(split->host == "localhost" ? "127.0.0.1" : split->host) : std::nullopt;
  if (!address || address->v6 != split->in_brackets) return std::nullopt;
  check.port = split->port;
  check.address = *address;
  return check;
}

}  // namespace clus
