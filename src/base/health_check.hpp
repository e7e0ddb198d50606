#pragma once
// The health check of a Generic Service or Application in a real cluster. docs/operations/resources.md
#include <cstdint>
#include <optional>
#include <string>

#include "base/ip_address.hpp"

namespace clus {

// A private property that no type defines, so that simulated clusters have those of Windows.
inline constexpr char kHealthCheckProperty[] = "HealthCheckUrl";

// It has no host name: whoever could change what a name resolves to could send the check elsewhere.
struct HealthCheck {
  std::string url{};
  IpAddress address{};
  std::uint16_t port = 0;
  std::string host{}, path{};  // of the HTTP request; no path: it only connects

  static constexpr char kExpected[] =
      "tcp://ADDRESS:PORT or http://ADDRESS[:PORT][/PATH], with localhost or a numeric address";
  static std::optional<HealthCheck> parse(const std::string& url);
};

}  // namespace clus
