#include "base/health_check.hpp"

#include <algorithm>
#include <charconv>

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

  std::string name = check.host;
  if (const std::size_t colon = name.rfind(':'); colon != std::string::npos && !name.ends_with(']')) {
    const char* const end = name.data() + name.size();
    const auto read = std::from_chars(name.data() + colon + 1, end, check.port);
    if (read.ec != std::errc() || read.ptr != end) return std::nullopt;
    name.resize(colon);
  }
  const bool in_brackets = name.starts_with('[') && name.ends_with(']');
  const auto address = parse_ip(name == "localhost" ? "127.0.0.1"
                                : in_brackets       ? name.substr(1, name.size() - 2)
                                                    : name);
  if (!address || address->v6 != in_brackets || check.port == 0) return std::nullopt;
  check.address = *address;
  return check;
}

}  // namespace clus
