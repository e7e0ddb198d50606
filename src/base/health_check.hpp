#pragma once
// Parses the health check URL of a Generic Service or Generic Application in a real cluster. See
// docs/operations/resources.md.
#include <cstdint>
#include <optional>
#include <string>

#include "base/ip_address.hpp"

namespace clus {

// The private property that holds the URL. No resource type declares it, so that simulated resources have the same
// properties as on Windows.
inline constexpr char kHealthCheckProperty[] = "HealthCheckUrl";

// A parsed health check URL. Host names other than localhost are not allowed, because whoever controls name resolution
// could redirect the check.
struct HealthCheck {
  std::string url{};
  IpAddress address{};
  std::uint16_t port = 0;
  std::string host{}, path{};  // Host header and path of the HTTP request; `path` is empty for a TCP check

  static constexpr char kExpected[] =
      "tcp://ADDRESS:PORT or http://ADDRESS[:PORT][/PATH], with localhost or a numeric address";
  static std::optional<HealthCheck> parse(const std::string& url);
};

}  // namespace clus
